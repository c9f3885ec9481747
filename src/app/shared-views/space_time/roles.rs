//! What notes say of their node's role, for the bands on the lanes.

use netsplit_base::{ArgType, Fill, Note};

/// Letter, fill and epoch of the role that a node has from this note on.
pub fn role_of(note: &Note) -> Option<(char, Fill, u64)> {
    let (letter, fill) = note.kind.role?;
    let position = note.kind.args.iter().position(|(_, ty)| *ty == ArgType::Epoch);
    let epoch = position.map_or(0, |position| note.args[position]);
    Some((char::from(letter), fill, epoch))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_raft::core as raft;
    use netsplit_rpc::core as rpc;

    #[test]
    fn only_a_server_that_awaits_a_leader_is_shown_as_a_candidate() {
        let role = |kind| role_of(&Note { kind, args: [7; Note::MAX_ARGS] });
        assert_eq!(role(&raft::notes::TIMES_OUT), Some(('C', Fill::Half, 7)));
        assert_eq!(role(&rpc::notes::TIMES_OUT), None);
    }
}
