//! The English sentences about Paxos. `build.rs` adds them to the catalog; `words/common.rs` says how they are written.

/// Keys and templates.
pub(crate) static TEXTS: &[(&str, &str)] = &[
    // In the catalog and in forms
    ("system.paxos", "Paxos"),
    ("shelf.paxos", "Paxos and two-phase commit"),
    // The table of ballots
    ("view.ballots.name", "Ballots"),
    // Controls
    ("paxos.board.propose", "Propose a value"),
    // Help
    ("glossary.paxos.ballot", "Ballot: One numbered attempt to get a value chosen."),
];
