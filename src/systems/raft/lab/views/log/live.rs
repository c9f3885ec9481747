//! The facts for the ring and the grid beside it. Only the entries in view and the latest events are read.

use super::{grid, table};
use crate::core::{Command, Entry, Index, Message, Role, Server, notes};
use crate::{Raft, members, show, stored};
use netsplit_base::{EventId, NodeId, Note};
use netsplit_contract::inspect::{EntryState, EntryView, NodeStatus, NodeView};
use netsplit_contract::keys;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::scene::Role as Hue;
use netsplit_sim::World;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::replicated::log_grid::live::{self, Columns, LiveLog, LiveLogs, Refusal};
use netsplit_toolkit::replicated::log_grid::{Extras, Window};
use netsplit_toolkit::replicated::text::{label_of, spaced};
use netsplit_words::{self as words, Lang};

/// The time for which a refused vote stays in the picture, and a deleted entry keeps its column in view, microseconds.
const SHOWN_US: u64 = 300_000;
/// The number of applied entries that are searched for the last write.
const SEARCHED: usize = 32;

/// The logs in a grid. `None` if the run is not Raft's.
pub(crate) fn of(input: &ViewInput<'_>, nodes: &[NodeView], columns: Columns) -> Option<LiveLogs> {
    let world = CheckedWorld::<Raft>::of(input.run)?.world();
    let recent = Recent::read(input.past, input.now_us as u64);
    let newest = members::servers(world).map(|server| server.log().last_index()).max()?;
    let kept = Vec::from_iter(columns.followed.into_iter().chain(disputed(world, nodes, &recent)));
    let windows = live::windows(columns.count, newest, &kept);
    let leader = if input.past.attention().is_live { members::leader(world) } else { None };
    let logs = members::servers(world).map(|server| log_of(input, world, server, &windows, leader)).collect();
    let mut refusals = recent.refusals;
    refusals.retain(|refusal| is_campaigning(world, refusal.candidate));
    let payloads = payloads(world, input.options.lang);
    let table = input.past.attention().is_walkthrough.then(|| table::of(input, world, &refusals));
    let covered_remarks = &["raft.remark.snapshot", "raft.remark.installing"];
    Some(LiveLogs { windows, followed: columns.followed, logs, refusals, payloads, covered_remarks, table })
}

/// The indexes that stay in view, most important first: where deleted or conflicting entries begin, and then where they end,
/// because a client may still wait for the last one.
fn disputed(world: &World<Raft>, nodes: &[NodeView], recent: &Recent) -> Vec<Index> {
    let mut firsts = Vec::new();
    let mut lasts = Vec::new();
    for server in members::servers(world).filter(|server| recent.deleters.contains(&server.id())) {
        let mut deleted = deleted_by(server).map(|(index, _)| index);
        firsts.extend(deleted.next());
        lasts.extend(deleted.last());
    }
    for log in nodes.iter().filter_map(|node| node.log) {
        if let Some(first) = log.conflict {
            firsts.push(first);
            lasts.push(log.last);
        }
    }
    [firsts, lasts].concat()
}

/// The deletions and refusals of the last [`SHOWN_US`].
#[derive(Default)]
struct Recent {
    deleters: Vec<NodeId>,
    refusals: Vec<Refusal>,
}

impl Recent {
    fn read(past: Past<'_>, now_us: u64) -> Recent {
        let mut recent = Recent::default();
        past.visit(now_us.saturating_sub(SHOWN_US)..=now_us, |event, notes| {
            let Some(server) = event.node() else { return };
            for note in notes {
                recent.follow(server, note);
            }
        });
        recent
    }

    fn follow(&mut self, server: NodeId, note: &Note) {
        let key = note.kind.key;
        let campaigns = [&notes::TIMES_OUT, &notes::TIMES_OUT_PRE, &notes::ASKS_AGAIN, &notes::WINS_PRE_VOTE, &notes::TAKES_OVER];
        if key == notes::TRUNCATES.key {
            self.deleters.push(server);
        } else if campaigns.iter().any(|kind| kind.key == key) {
            self.refusals.retain(|refusal| refusal.candidate != server);
        } else if key.starts_with("raft.vote-refused-") || key.starts_with("raft.pre-vote-refused-") {
            let refusal = Refusal { voter: server, candidate: NodeId(note.args[0] as u16) };
            if !self.refusals.contains(&refusal) {
                self.refusals.push(refusal);
            }
        }
    }
}

/// The entries of a server's latest deletion, except those that it has got back or that its snapshot covers.
fn deleted_by(server: &Server) -> impl Iterator<Item = (Index, &Entry)> {
    let log = server.log();
    let (first, entries) = log.last_deleted();
    (first..).zip(entries).filter(|(index, entry)| *index > log.snapshot_index() && log.get(*index) != Some(entry))
}

fn is_campaigning(world: &World<Raft>, node: NodeId) -> bool {
    let Some(server) = world.core(node).as_server() else { return false };
    matches!(server.role(), Role::Candidate { .. } | Role::PreCandidate { .. }) && members::is_up(world, server)
}

/// `leader` is the one whose match index the row shows.
fn log_of(input: &ViewInput<'_>, world: &World<Raft>, server: &Server, windows: &[Window], leader: Option<&Server>) -> LiveLog {
    let lang = input.options.lang;
    let mut entries = Vec::from_iter(windows.iter().flat_map(|window| show::entries_of(server, window.first, window.last)));
    for view in &mut entries {
        if let Some(configuration) = grid::configuration(input, server, view.index) {
            view.label = configuration.change;
        } else if let Some(entry) = server.log().get(view.index) {
            view.label = command_text(entry, lang);
        }
    }
    let mut deleted = Vec::new();
    for (index, entry) in deleted_by(server) {
        if windows.iter().any(|window| (window.first..=window.last).contains(&index)) {
            let label = command_text(entry, lang);
            deleted.push(EntryView { index, epoch: entry.term, label, state: EntryState::Appended, conflict: true });
        }
    }
    let shaded = grid::shaded_terms(server.log(), entries.iter().map(|entry| entry.index));
    LiveLog {
        entries,
        deleted,
        // A crash loses the state machine.
        applied: if input.run.status(server.id()) == Some(NodeStatus::Crashed) { None } else { applied(input, server) },
        confirmed: leader.and_then(|leader| leader.progress(server.id())).map(|progress| progress.match_index),
        extras: Extras { shaded, ..grid::snapshots(world, server) },
    }
}

pub(crate) fn command_text(entry: &Entry, lang: Lang) -> String {
    match entry.command.asked() {
        Some((.., op)) => spaced(&label_of(&op)),
        None if matches!(entry.command, Command::Configuration { .. }) => words::word(lang, "raft.live.configuration").to_owned(),
        None => words::word(lang, "log.live.no-op").to_owned(),
    }
}

/// The stored value of the key that a server has written last or, if that entry is compacted, of its first key.
fn applied(input: &ViewInput<'_>, server: &Server) -> Option<(String, Hue)> {
    let store = server.store()?;
    let mut latest = (1..=server.last_applied()).rev().take(SEARCHED).filter_map(|index| server.log().get(index));
    let (key, hue) = match latest.find(|entry| entry.command.writes()) {
        Some(Entry { term, command: Command::Client { op, .. } }) => (op.key(), Hue::epoch(*term)),
        _ => (store.iter().next()?.0, Hue::Ink),
    };
    let value = words::field_value(input.options.lang, &stored::list_value(&store.get(key)?), &input.names);
    Some((format!("{} = {value}", keys::name(key.0)), hue))
}

fn payloads(world: &World<Raft>, lang: Lang) -> Vec<(EventId, String)> {
    world.kernel().flights().filter_map(|(slot, flight)| Some((flight.id, payload_text(world.payload(slot)?, lang)?))).collect()
}

pub(super) fn payload_text(message: &Message, lang: Lang) -> Option<String> {
    match message {
        Message::ClientRequest { op, .. } => Some(spaced(&label_of(op))),
        Message::AppendEntries { prev_index, entries, .. } if entries.len() > 1 => {
            let [first, last] = [1, entries.len() as u64].map(|n| (prev_index + n).to_string());
            Some(words::format(lang, "raft.live.entries", &[("first", &first), ("last", &last)]))
        }
        Message::AppendEntries { entries, .. } => Some(command_text(entries.first()?, lang)),
        Message::InstallSnapshot { .. } => Some(words::word(lang, "log.snapshot.short").to_owned()),
        _ => None,
    }
}
