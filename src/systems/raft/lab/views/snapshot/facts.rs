//! The facts of the picture: two servers, the entries behind a snapshot, and the transfer between the servers.

use crate::core::{Index, Server, notes};
use crate::{Raft, features, members};
use netsplit_base::{NodeId, Note, OpId};
use netsplit_replicated::{kv, machine};
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::replicated::log_grid::Installation;

/// The greatest number of discarded entries that are looked up, and of recent operations among which they are sought.
const FOLDED_MAX: Index = 16;
const OPERATIONS_MAX: usize = 2_000;
/// The time for which the trace is read in each frame.
const RECENT_US: u64 = 10_000_000;

/// The run at the cursor, as far as the view shows it.
pub(super) struct Facts<'a> {
    pub(super) world: &'a World<Raft>,
    /// The leader, or else the server with the most up-to-date log.
    pub(super) source: &'a Server,
    /// The operations of the last entries that the source applied and discarded, by index.
    folded: Vec<(Index, kv::Op)>,
    /// The server that is behind, or was most recently. A cluster of one has none.
    pub(super) follower: Option<Follower<'a>>,
}

/// A server and its way of catching up.
#[derive(Clone, Copy)]
pub(super) struct Follower<'a> {
    pub(super) server: &'a Server,
    /// True if a link between it and the source is cut.
    pub(super) is_cut_off: bool,
    pub(super) incoming: Option<Installation>,
    /// The delivery of its present snapshot, unless it took that itself.
    pub(super) installed: Option<Delivery>,
    /// The latest entries that it got in bulk from the source's log.
    pub(super) copied: Option<Delivery>,
    /// The time of its latest restart or installation.
    recovered_us: u64,
}

/// The entries after `after` up to `last`, which a leader supplied.
#[derive(Clone, Copy)]
pub(super) struct Delivery {
    pub(super) from: NodeId,
    pub(super) after: Index,
    pub(super) last: Index,
}

impl<'a> Facts<'a> {
    pub(super) fn read(world: &'a World<Raft>, past: Past<'_>, cut_links: &[(NodeId, NodeId)]) -> Option<Facts<'a>> {
        let rank = |it: &&Server| (it.log().last_term(), it.log().last_index(), std::cmp::Reverse(it.id()));
        let source = members::leader(world).or_else(|| members::servers(world).max_by_key(rank))?;
        let mut followers = Vec::from_iter(members::servers(world).map(|server| Follower {
            server,
            is_cut_off:
                [(source.id(), server.id()), (server.id(), source.id())].iter().any(|link| cut_links.binary_search(link).is_ok()),
            incoming: features::installation(world, server),
            installed: None,
            copied: None,
            recovered_us: 0,
        }));
        let (discarded, mut applied) = (source.log().snapshot_index(), Vec::new());
        let now_us = world.kernel().now_us();
        past.visit(now_us.saturating_sub(RECENT_US)..=now_us, |event, said| {
            let Some(follower) = event.node().and_then(|node| followers.get_mut(node.index())) else { return };
            for note in said {
                let [index, client, n, ..] = note.args;
                if follower.server.id() != source.id() {
                    follower.record(note, event.at_us);
                } else if note.kind.key == notes::APPLIES.key && (index..index + FOLDED_MAX).contains(&discarded) {
                    applied.push((index, OpId { client: NodeId(client as u16), n: n as u32 }));
                }
            }
        });
        let folded = applied.into_iter().filter_map(|(index, id)| Some((index, operation(world, id)?))).collect();
        let follower = followers.into_iter().filter(|it| it.server.id() != source.id()).max_by_key(|it| {
            let is_away = it.is_cut_off || world.process(it.server.id()) != Process::Running;
            let is_member = source.membership().is_member(it.server.id());
            let has_installed = it.installed.is_some_and(|it| it.last == discarded);
            (is_member, it.incoming.is_some(), has_installed, it.server.log().last_index() < discarded, is_away, it.recovered_us)
        });
        Some(Facts { world, source, folded, follower: follower.map(|it| it.without_outdated(source)) })
    }

    /// The last entry that the source has discarded; 0 without a snapshot.
    pub(super) fn discarded(&self) -> Index {
        self.source.log().snapshot_index()
    }

    /// The operation of a discarded entry, if it had one and the trace still shows it.
    pub(super) fn folded(&self, index: Index) -> Option<kv::Op> {
        self.folded.iter().rfind(|(at, _)| *at == index).map(|(_, op)| *op)
    }

    /// Whether a later entry of the snapshot has replaced the value that this entry wrote.
    pub(super) fn is_overwritten(&self, index: Index, op: kv::Op) -> bool {
        let replaces = |later: &kv::Op| matches!(later, kv::Op::Put(..) | kv::Op::Delete(_)) && later.key() == op.key();
        !op.is_read() && self.folded.iter().any(|(at, later)| *at > index && replaces(later))
    }

    /// Whether any log still has one of the source's discarded entries after this index.
    pub(super) fn is_in_a_log(&self, after: Index) -> bool {
        let mut logs = members::servers(self.world).map(Server::log);
        logs.any(|log| log.snapshot_index().max(after) < log.last_index().min(self.discarded()))
    }
}

impl Follower<'_> {
    fn record(&mut self, note: &Note, at_us: u64) {
        let (key, from) = (note.kind.key, NodeId(note.args[0] as u16));
        match note.args {
            _ if key == notes::RESTARTS.key => (self.copied, self.recovered_us) = (None, at_us),
            _ if key == notes::TAKES_SNAPSHOT.key => self.installed = None,
            [_, last, after, ..] if key == notes::INSTALLS_SNAPSHOT.key => {
                (self.installed, self.recovered_us) = (Some(Delivery { from, after: after.min(last), last }), at_us);
            }
            [_, last, ..] if key == notes::INSTALLS_SNAPSHOT_KEEPS_LOG.key => {
                (self.installed, self.recovered_us) = (Some(Delivery { from, after: last, last }), at_us);
            }
            [_, first, last, ..] if key == notes::ACCEPTS.key && first < last => {
                let earlier = self.copied.filter(|it| (it.from, it.last + 1) == (from, first));
                self.copied = Some(Delivery { from, after: earlier.map_or(first - 1, |it| it.after), last });
            }
            _ => {}
        }
    }

    /// Forgets the deliveries that the logs no longer show.
    fn without_outdated(self, source: &Server) -> Self {
        let logs = [self.server.log(), source.log()];
        let installed = self.installed.filter(|it| it.last == logs[0].snapshot_index() && self.incoming.is_none());
        let is_in_both = |it: &Delivery| logs.iter().all(|log| log.snapshot_index() <= it.after && it.last <= log.last_index());
        let copied = self.copied.filter(|it| it.from == source.id() && installed.is_none() && is_in_both(it));
        Follower { installed, copied, ..self }
    }
}

fn operation(world: &World<Raft>, id: OpId) -> Option<kv::Op> {
    let all = world.history().operations();
    let found = (0..all.len()).rev().take(OPERATIONS_MAX).filter_map(|n| all.get(n)).find(|it| it.op == id)?;
    if let machine::Op::Kv(op) = found.request.op { Some(op) } else { None }
}
