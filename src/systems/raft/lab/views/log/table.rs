//! The facts for a walkthrough's picture: the votes or confirmations that a server counts, and messages in plain words.

use super::live::payload_text;
use crate::core::{Message, Server};
use crate::{Raft, members};
use netsplit_base::{Milestone, NodesArg};
use netsplit_drawing::scene::Role as Hue;
use netsplit_sim::World;
use netsplit_sim::kernel::Flight;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::replicated::log_grid::live::Refusal;
use netsplit_toolkit::replicated::log_grid::table::{Count, Table, Token};
use netsplit_toolkit::replicated::text::{label_of, spaced};
use netsplit_words::{self as words, Lang};

pub(super) fn of(input: &ViewInput<'_>, world: &World<Raft>, refusals: &[Refusal]) -> Table {
    let mut tokens = Vec::new();
    for (slot, flight) in world.kernel().flights() {
        if let Some(message) = world.payload(slot)
            && let Some(token) = token(world, message, flight, input.options.lang)
        {
            tokens.push((flight.id, token));
        }
    }
    let mut waiting = Vec::new();
    let cluster = input.run.cluster();
    for client in (0..cluster.clients).map(|n| cluster.client(n)) {
        if let Some(operation) = world.history().latest(client).last()
            && operation.returned.is_none()
        {
            waiting.push((client, spaced(&label_of(&operation.request.op))));
        }
    }
    Table { count: count(input, world, refusals), tokens, waiting }
}

/// The votes of the newest election until a follower hears of its winner, and then the confirmations.
fn count(input: &ViewInput<'_>, world: &World<Raft>, refusals: &[Refusal]) -> Option<Count> {
    let lang = input.options.lang;
    let counter = members::contender(world)?;
    let id = counter.id();
    let is_followed = |other: &Server| other.id() != id && other.term() == counter.term() && other.leader() == Some(id);
    let is_election = !members::servers(world).any(is_followed);
    let last = counter.log().last_index();
    let agreed = if !counter.is_leader() {
        counter.votes().iter().collect()
    } else if is_election {
        let (_, won) = input.past.milestones().find(|(_, note)| note.kind.mark == Some(Milestone::Epoch))?;
        NodesArg::read(won.args[1], input.run.cluster().servers).named
    } else if last > 1 {
        let followers = counter.followers().map(|(node, progress)| (node, progress.match_index));
        let copies = followers.chain([(id, counter.persisted_index())]);
        copies.filter(|(_, saved)| *saved >= last).map(|(node, _)| node).collect()
    } else {
        // Confirmations are introduced with the first write.
        return None;
    };
    let keys = if is_election { ["raft.table.votes", "raft.table.votes.short"] } else { ["raft.table.confirmed"; 2] };
    let name = words::node_name(lang, id, input.names.nodes);
    Some(Count {
        is_election,
        headings: keys.map(|key| words::format(lang, key, &[("node", &name)])),
        hue: Hue::epoch(counter.term()),
        agreed,
        refused: refusals.iter().filter(|refusal| refusal.candidate == id).map(|refusal| refusal.voter).collect(),
    })
}

/// `None` for a message beyond basic Raft, which keeps its ordinary symbol.
fn token(world: &World<Raft>, message: &Message, flight: &Flight, lang: Lang) -> Option<Token> {
    if let Some(text) = payload_text(message, lang) {
        return Some(Token::Data(text));
    }
    let word = |key: &str| words::word(lang, key).to_owned();
    if matches!(message, Message::ClientAnswer { .. }) {
        return Some(Token::Yes(word("raft.table.done")));
    }
    let receiver = world.core(flight.envelope.to).as_server()?;
    Some(match *message {
        Message::RequestVote { pre: false, .. } => Token::Question(word("raft.table.ask")),
        Message::RequestVoteResponse { granted: true, .. } if receiver.is_leader() => Token::Yes(word("raft.table.late")),
        Message::RequestVoteResponse { pre: false, granted: true, .. } => Token::Yes(word("raft.table.vote")),
        Message::RequestVoteResponse { granted: false, .. } => Token::No(String::new()),
        Message::AppendEntries { commit, .. } if commit > receiver.commit_index().max(1) => {
            Token::Notice(words::format(lang, "raft.table.commit", &[("n", &commit.to_string())]))
        }
        Message::AppendEntries { .. } => Token::Notice(word("raft.table.heartbeat")),
        Message::AppendEntriesAccepted { match_index, .. } if match_index < receiver.commit_index() => Token::Hidden,
        Message::AppendEntriesAccepted { match_index, .. } => match receiver.progress(flight.envelope.from) {
            Some(known) if known.match_index < match_index => Token::Yes(word("raft.table.saved")),
            _ => Token::Hidden,
        },
        Message::AppendEntriesRejected { .. } => Token::No(word("raft.table.rejected")),
        _ => return None,
    })
}
