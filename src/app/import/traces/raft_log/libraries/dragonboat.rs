//! The wording of dragonboat. A line names its shard, its replica and its term, as in `[00001:00003] t5 became leader`.

use super::Statement;

/// The width to which the library pads both ids.
const ID_DIGITS: usize = 5;

/// What a line states; `None` if it names no replica with a term.
pub(super) fn read(line: &str) -> Option<Statement> {
    line.match_indices('[').find_map(|(at, _)| read_from(&line[at + 1..]))
}

/// Reads what follows the bracket before a shard's id.
fn read_from(text: &str) -> Option<Statement> {
    let (shard, rest) = id(text)?;
    let (replica, rest) = id(rest.strip_prefix(':')?)?;
    let (term, message) = rest.strip_prefix("] t")?.split_once(' ')?;
    let term = term.parse().ok()?;
    let new_role = message.strip_prefix("became ").unwrap_or_default();
    let role = ["follower", "candidate", "leader"].into_iter().find(|role| new_role.starts_with(role));
    // The library says "from" for the candidate whose request it grants.
    let candidate = message.strip_prefix("cast vote from n").and_then(id);
    Some(Statement {
        server: Some(format!("S{replica}")),
        has_id: true,
        cluster: Some(format!("shard {shard}")),
        role,
        restarts: term == 0,
        term: Some(term),
        vote: candidate.map(|(candidate, _)| format!("S{candidate}")),
        ..Statement::default()
    })
}

/// The id at the start of a text, and the rest.
fn id(text: &str) -> Option<(u32, &str)> {
    let (digits, rest) = text.split_at_checked(ID_DIGITS)?;
    Some((digits.parse().ok()?, rest))
}
