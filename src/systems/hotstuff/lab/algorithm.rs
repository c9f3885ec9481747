//! The pseudocode that the page shows beside the picture. A block is named by its view.

use super::SETTINGS;
use crate::core::rules::MUTANTS;
use crate::core::{decisions, notes};
use netsplit_pbft::byzantine::core::{decisions as shared_decisions, notes as shared_notes};
use netsplit_toolkit::algorithm;

algorithm! {
    system: "hotstuff", settings: SETTINGS, mutants: MUTANTS;

    handler client "Client" {
        line request "send a request to all replicas, again on a timeout" {
            rust: "../../pbft/byzantine/core/client.rs#send_next ../../pbft/byzantine/core/client.rs#handle",
            paper: "Yin and others 2019, section 4",
            also: [
                shared_notes::CLIENT_SENDS, shared_notes::CLIENT_SENDS_TO_ALL, shared_notes::CLIENT_RETRIES,
                shared_notes::CLIENT_QUEUE_FULL, shared_notes::CLIENT_ABANDONS,
            ],
        }
        line replies "wait for f + 1 equal replies, until the deadline" {
            rust: "../../pbft/byzantine/core/client.rs#on_reply rules.rs#replies_needed",
            paper: "Yin and others 2019, section 4",
            also: [
                shared_notes::CLIENT_COUNTS, shared_notes::CLIENT_SEES_CONFLICT, shared_notes::CLIENT_ACCEPTS,
                shared_notes::CLIENT_GIVES_UP,
            ],
            case tally of [shared_decisions::COUNTS_REPLIES] (count, f, accepts) {
                asks: "{count|is|are} {count} {count|reply|equal replies} more than f = {f}?",
                test: count > f, answer: accepts,
                yes: "it accepts the result of {request}",
                no: "it waits for more replies to {request}",
                detail: "Up to f replicas may lie.",
            }
        }
    }

    handler leader "Leader of a view, while a request is unfinished" {
        line propose "propose a block on top of its highest certificate" {
            rust: "replica/voting.rs#propose",
            paper: "Yin and others 2019, section 5",
            also: [notes::PROPOSES, notes::PROPOSES_EMPTY],
        }
    }

    handler block "Any replica, on a proposed block" {
        line verify "refuse a forgery, or a certificate without a quorum" {
            rust: "replica/mod.rs#objection block.rs#is_valid rules.rs#is_authentic",
            paper: "Yin and others 2019, section 3",
            broken "short_quorum": "refuse a forgery, but let a certificate lack a vote",
            also: [shared_notes::REFUSES_FORGERY, shared_notes::REFUSES_INVENTED, shared_notes::REFUSES_PROOF],
            case valid of [decisions::VERIFIES] () {
                says: "{me} finds block {view} correctly signed, and its parent, block {parent}, certified.",
            }
        }
        line current_view "refuse it if it is outdated, or for another view" {
            rust: "replica/voting.rs#on_proposal",
            paper: "Yin and others 2019, section 5",
            also: [notes::HAS_TIMED_OUT, notes::IGNORES_OLD],
            case other of [notes::OTHER_VIEW] (view, own) {
                asks: "is view {view} its own view {own}?", test: view == own, answer: false,
                no: "it does not vote",
            }
            case current of [decisions::FINDS_CURRENT] (view, own) {
                asks: "is view {view} its own view {own}?", test: view == own, answer: true,
                yes: "it considers the block",
            }
        }
        line one_vote "refuse it if it has voted in this view" {
            rust: "rules.rs#may_vote",
            paper: "Yin and others 2019, section 6",
            broken "votes_twice": "allow a second vote in this view",
            also: [notes::HAS_VOTED],
            case first of [decisions::CHECKS_LAST_VOTE] (last_voted) {
                when: last_voted == 0,
                says: "{me} has never voted, so it may vote in view {view}.",
            }
            case later of [decisions::CHECKS_LAST_VOTE] (view, last_voted, may_vote) {
                asks: "is view {view} later than its last vote, in view {last_voted}?", test: view > last_voted, answer: may_vote,
                yes: "it allows a vote",
                no: "it refuses the block",
            }
        }
        line safe_block "refuse unless it extends the lock or a newer block" {
            rust: "replica/voting.rs#lock_allows rules.rs#is_safe",
            paper: "Yin and others 2019, section 4",
            broken "ignores_lock": "do not compare it with the lock",
            also: [notes::KEEPS_LOCK],
            case extends of [decisions::CHECKS_LOCK] (extends) {
                when: extends == 1,
                says: "{me} finds that block {view} extends its lock on block {lock}, so it may vote.",
            }
            case newer of [decisions::CHECKS_LOCK] (parent, lock, is_safe) {
                asks: "is the parent, block {parent}, newer than its lock on block {lock}?", test: parent > lock, answer: is_safe,
                yes: "it votes for block {view}",
                no: "it refuses block {view}",
                detail: "That block does not extend the lock.",
            }
        }
        line vote "otherwise save a vote; send it to the next view's leader" {
            rust: "replica/voting.rs#vote",
            paper: "Yin and others 2019, section 5",
            also: [notes::VOTES],
        }
    }

    handler vote "Leader of the next view, on a vote" {
        line certify "a quorum of votes is the block's certificate" {
            rust: "replica/voting.rs#on_vote rules.rs#quorum",
            paper: "Yin and others 2019, section 4",
            decides: ["fork": decisions::TALLIES_VOTES, "fork.remedy": decisions::TALLIES_VOTES],
            broken "short_quorum": "one vote less than a quorum is a certificate",
            also: [notes::COUNTS_VOTE, notes::CERTIFIES],
            case tally of [decisions::TALLIES_VOTES] (count, replicas, f, is_quorum) {
                asks: "is {count} of {replicas} {replicas|vote|votes} a quorum for f = {f}?",
                test: 2 * count > replicas + f, answer: is_quorum,
                yes: "it certifies block {view}",
                no: "block {view} must wait",
                detail: "A quorum is more than (n + f) / 2 replicas.",
            }
        }
    }

    handler certificate "Any replica, on a block's certificate" {
        line next_view "enter the next view; the leader changes every few views" {
            rust: "replica/pacemaker.rs#move_to config.rs#turn rules.rs#views_per_leader",
            paper: "Yin and others 2019, section 6",
            decides: ["rotation": decisions::NAMES_LEADER],
            broken "rotates_every_view": "enter the next view; the leader changes every view",
            also: [notes::LEADS, notes::FOLLOWS],
            case leader of [decisions::NAMES_LEADER] (view, leader, turn, replicas) {
                asks: "does view {view} fall in {leader}'s turn?",
                test: leader == (view - 1).max(0) / turn.max(1) % replicas.max(1), answer: true,
                yes: "it takes {leader} for the leader",
                detail: "The {replicas} replicas take turns, and each leads {turn} views in a row.",
            }
        }
        line lock "lock on its parent, if that is newer than the lock" {
            rust: "replica/chain.rs#take_certificate",
            paper: "Yin and others 2019, section 5",
            broken "ignores_lock": "lock on its parent, but never use the lock",
            also: [notes::LOCKS],
            case newer of [decisions::COMPARES_LOCKS] (parent, lock, moves) {
                asks: "is block {parent} newer than its lock on block {lock}?", test: parent > lock, answer: moves,
                yes: "it moves its lock there",
                no: "it keeps its lock",
                detail: "Block {parent} is the parent of the certified block {block}.",
            }
        }
        line commit "commit its grandparent if the 3 views are consecutive" {
            rust: "rules.rs#committed_block replica/chain.rs#commit",
            paper: "Yin and others 2019, section 5",
            decides: ["two-blocks": notes::EXECUTES, "two-blocks.remedy": notes::EXECUTES, "rotation.remedy": notes::EXECUTES],
            broken "any_three_blocks": "commit its grandparent, even across a gap in the views",
            broken "two_blocks": "commit its parent if the 2 views are consecutive",
            also: [notes::EXECUTES, notes::COMMITS_EMPTY],
            case early of [decisions::CHECKS_CHAIN] (second, third, committed) {
                when: committed == second,
                asks: "is the certified block {third} two views after block {second}?", test: third == second + 2, answer: true,
                yes: "it commits block {second}",
            }
            case chain of [decisions::CHECKS_CHAIN] (first, second, third, committed) {
                asks: "are views {first}, {second} and {third} consecutive?",
                test: first + 1 == second && second + 1 == third, answer: committed > 0,
                yes: "it commits block {first}",
                no: "block {first} must wait",
                detail: "Their blocks form a chain, and all three have certificates.",
            }
        }
    }

    handler pacemaker "To replace a leader" {
        line timeout "on a timeout, ask all for the next leader's first view" {
            rust: "replica/pacemaker.rs#on_view_timeout rules.rs#view_timeout_us",
            paper: "Yin and others 2019, section 6",
            also: [notes::TIMES_OUT, notes::REPEATS_TIMEOUT],
        }
        line join "do the same if f + 1 others ask for it" {
            rust: "rules.rs#joins_timeout",
            paper: "Castro and Liskov 1999, section 4.5",
            also: [notes::JOINS],
            case tally of [shared_decisions::COUNTS_ASKING] (count, f, joins) {
                asks: "do more than f = {f} others ask for view {view}?", test: count > f, answer: joins,
                yes: "it joins them",
                no: "it does not join",
                detail: "It counts {count}, and up to f may lie.",
            }
        }
        line next_leader "with a quorum of timeouts, turn to the next leader" {
            rust: "replica/pacemaker.rs#count_timeout replica/chain.rs#adopt rules.rs#may_enter",
            paper: "Yin and others 2019, section 4.4",
            decides: ["leader": decisions::TALLIES_TIMEOUTS],
            broken "short_quorum": "with one timeout less, turn to the next leader",
            also: [notes::LACKS_CERTIFICATE],
            case tally of [decisions::TALLIES_TIMEOUTS] (count, replicas, f, is_quorum) {
                asks: "is {count} of {replicas} {replicas|timeout|timeouts} a quorum for f = {f}?",
                test: 2 * count > replicas + f, answer: is_quorum,
                yes: "it is {leader}'s turn",
                no: "{leader} must wait",
                detail: "A quorum is more than (n + f) / 2 replicas.",
            }
        }
    }

    rare repair "After lost messages" {
        line fetch "fetch a missing block, with its ancestors" {
            rust: "replica/fetching.rs#handle_or_fetch",
            paper: "Yin and others 2019, section 4",
            also: [notes::FETCHES],
        }
        line repeat_reply "answer an executed request with the saved reply" {
            rust: "replica/mod.rs#on_request",
            paper: "Castro and Liskov 1999, section 4.1",
            also: [shared_notes::REPEATS_REPLY],
        }
    }

    rare disk "On a disk fault" {
        line retire "stay silent if it has lost records or cannot write" {
            rust: "../../pbft/byzantine/core/node.rs#handle",
            paper: "Yin and others 2019, section 3",
            also: [shared_notes::RETIRES, shared_notes::CANNOT_WRITE],
        }
    }
}
