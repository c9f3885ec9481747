//! The pseudocode that the page shows beside the picture.

use super::SETTINGS;
use crate::core::rules::MUTANTS;
use crate::core::{decisions, notes};
use netsplit_contract::requirements::Condition::Is;
use netsplit_toolkit::algorithm;

algorithm! {
    system: "commit", settings: SETTINGS, mutants: MUTANTS;

    handler request "Coordinator, on a request" {
        line prepare "if it is new, ask all participants to prepare" {
            rust: "coordinator.rs#on_begin",
            paper: "Gray and Lamport 2006",
            also: [notes::STARTS, notes::IGNORES_REQUEST],
        }
    }

    handler prepare "Participant, on a request to prepare" {
        line vote_no "vote no if it cannot write, or if the key is locked" {
            rust: "rules.rs#votes_yes",
            paper: "Gray 1978",
            decides: ["no": notes::FINDS_LOCK],
            also: [notes::VOTES_NO],
            case locked of [notes::FINDS_LOCK] (n, holder) {
                asks: "does a transaction other than T{n} hold the lock on {key}?", test: holder != n, answer: true,
                yes: "it votes no",
                detail: "T{holder} holds it until its decision arrives.",
            }
            case lock of [decisions::CHECKS_LOCK] (locks, refuses) {
                asks: "is {key} locked?", test: locks > 0, answer: refuses,
                yes: "it votes no on T{n}",
                no: "it may vote yes on T{n}",
                detail: "It can do its part, and has found {locks} {locks|lock|locks} on that key.",
            }
        }
        line vote_yes "otherwise lock the key, save a yes, and then send it" {
            rust: "participant.rs#on_prepare rules.rs#vote_after",
            paper: "Gray and Lamport 2006",
            broken "vote_before_save": "otherwise lock the key, and send a yes before saving",
            also: [notes::VOTES_YES, notes::CANNOT_COMMIT],
            case unsaved of [decisions::VOTES_UNSAVED] () {
                asks: "is its yes vote on T{n} on disk?", test: false, answer: true,
                yes: "it sends the vote",
            }
        }
    }

    handler vote "Coordinator, while it collects the votes" {
        line abort "abort on a single no, or on a timeout" {
            rust: "coordinator.rs#on_no coordinator.rs#on_timeout coordinator.rs#abort",
            paper: "Mohan, Lindsay and Obermarck 1986",
            also: [notes::ABORTS_ON_NO],
            case overdue of [notes::ABORTS_ON_TIMEOUT] (missing) {
                asks: "is a vote on T{n} missing at the timeout?", test: missing > 0, answer: true,
                yes: "it aborts",
                detail: "It has no vote from {missing} {missing|participant|participants}.",
            }
        }
        line all_yes "commit only if every participant has voted yes" {
            rust: "coordinator.rs#on_yes rules.rs#may_commit",
            paper: "Gray and Lamport 2006",
            also: [notes::COUNTS_VOTE, notes::DECIDES_COMMIT],
            case tally of [decisions::TALLIES] (votes, all, commits) {
                asks: "does it have a yes from every participant?", test: votes == all, answer: commits,
                yes: "it decides to commit T{n}",
                no: "T{n} must wait",
                detail: "It has {votes} of {all} yes {all|vote|votes}.",
            }
        }
        line announce "save a commit, and only then announce it" {
            rust: "coordinator.rs#announce_commit rules.rs#commit_after",
            paper: "Gray and Lamport 2006",
            broken "commit_before_save": "announce a commit before it is saved",
            also: [notes::SAVES_COMMIT, notes::RECOVERS_COMMIT],
            case unsaved of [decisions::ANNOUNCES_UNSAVED] () {
                asks: "is the commit of T{n} on disk?", test: false, answer: true,
                yes: "it announces the commit",
            }
        }
    }

    handler decision "Participant, on the decision" {
        line finish "commit or abort, unlock, and acknowledge a commit" {
            rust: "participant.rs#on_decision",
            paper: "Mohan, Lindsay and Obermarck 1986",
            also: [notes::COMMITS, notes::ABORTS, notes::CANNOT_COMMIT],
        }
    }

    handler doubt "Participant in doubt, after its yes vote" {
        line ask "keep the lock; on a timeout, ask for the decision" {
            rust: "participant.rs#on_timeout rules.rs#after_timeout participant.rs#recover",
            paper: "Bernstein, Hadzilacos and Goodman 1987, section 7.4",
            decides: [
                "no.remedy": notes::ASKS_PEERS, "decided": notes::ASKS, "timeout": notes::ABORTS_ALONE,
                "timeout.remedy": notes::ASKS_PEERS
            ],
            broken "abort_on_timeout": "on a timeout, abort and unlock by itself",
            broken "never_asks": "keep the lock, and wait without asking",
            also: [notes::ASKS, notes::ASKS_PEERS, notes::LOCKS_AGAIN],
            case alone of [notes::ABORTS_ALONE] () {
                asks: "does it know the decision on T{n}?", test: false, answer: true,
                yes: "it aborts, although it has voted yes",
            }
            case silent of [notes::ONLY_WAITS] () {
                asks: "is the decision on T{n} overdue?", test: true, answer: false,
                no: "it does not ask",
            }
        }
        line blocked "if the others are in doubt too, stay blocked" if [Is("ask_peers", 1)] {
            rust: "participant.rs#handle rules.rs#after_timeout",
            paper: "Bernstein, Hadzilacos and Goodman 1987, section 7.4",
            decides: ["coordinator": notes::STAYS_IN_DOUBT],
            case peer of [notes::STAYS_IN_DOUBT] () {
                says: "{me} hears that {peer} is in doubt about T{n} too, so it keeps its lock.",
                detail: "The coordinator may have decided either way.",
            }
        }
    }

    handler inquiry "Participant, when another one asks" if [Is("ask_peers", 1)] {
        line answer_peer "say what it knows; abort first if it has not voted" {
            rust: "participant.rs#on_inquire rules.rs#without_vote",
            paper: "Bernstein, Hadzilacos and Goodman 1987, section 7.4",
            decides: ["decided.remedy": decisions::ANSWERS_PEER],
            also: [notes::ABORTS_UNVOTED],
            case knows of [decisions::ANSWERS_PEER] (knows) {
                when: knows == 1,
                says: "{me} knows the decision on T{n}, and tells {peer}.",
            }
            case doubts of [decisions::ANSWERS_PEER] () {
                says: "{me} tells {peer} that it is in doubt about T{n} too.",
            }
        }
    }

    handler decided "Coordinator, after a decision or a restart" {
        line resend "repeat a commit until all acknowledge it; then forget" {
            rust: "coordinator.rs#on_ack coordinator.rs#on_timeout coordinator.rs#recover",
            paper: "Mohan, Lindsay and Obermarck 1986",
            also: [notes::RESENDS, notes::FORGETS, notes::RECOVERS_COMMIT],
            case tally of [decisions::COUNTS_ACKS] (acks, all, forgets) {
                asks: "has every participant acknowledged the commit?", test: acks == all, answer: forgets,
                yes: "it forgets T{n}",
                no: "it remembers the commit of T{n}",
                detail: "It has {acks} of {all} {all|acknowledgment|acknowledgments}.",
            }
        }
        line presume_abort "if asked about an unknown transaction, answer Abort" {
            rust: "coordinator.rs#on_inquire rules.rs#presumed",
            paper: "Mohan, Lindsay and Obermarck 1986",
            also: [notes::PRESUMES_ABORT],
        }
    }

    rare client "Client" {
        line send "send each request to the coordinator once" {
            rust: "client.rs#handle",
            paper: "Gray and Lamport 2006",
            also: [notes::REQUESTS],
        }
        line outcome "report the outcome; after a timeout, it is unknown" {
            rust: "client.rs#handle",
            paper: "Gray and Lamport 2006",
            also: [notes::TOLD_COMMITTED, notes::TOLD_ABORTED, notes::GIVES_UP],
        }
    }

    rare disk "Any server, on a start or a disk fault" {
        line recover "replay the log; stay silent if the disk has failed" {
            rust: "node.rs#handle coordinator.rs#recover participant.rs#recover",
            paper: "Bernstein, Hadzilacos and Goodman 1987, section 7.4",
            also: [notes::LOG_LOST, notes::DISK_FULL],
            case whole of [decisions::REPLAYS] () {
                says: "{me} finds its log complete, and rebuilds its state from it.",
            }
        }
    }
}
