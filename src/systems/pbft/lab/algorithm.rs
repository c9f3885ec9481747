//! The pseudocode that the page shows beside the picture.

use super::SETTINGS;
use crate::byzantine::core::{decisions as shared_decisions, notes as shared_notes};
use crate::core::rules::MUTANTS;
use crate::core::{decisions, notes};
use netsplit_toolkit::algorithm;

algorithm! {
    system: "pbft", settings: SETTINGS, mutants: MUTANTS;

    handler client "Client" {
        line request "send a request to the primary; on a timeout, to all" {
            rust: "../byzantine/core/client.rs#send_next ../byzantine/core/client.rs#handle",
            paper: "Castro and Liskov 1999, section 4.1",
            also: [
                shared_notes::CLIENT_SENDS, shared_notes::CLIENT_SENDS_TO_ALL, shared_notes::CLIENT_RETRIES,
                shared_notes::CLIENT_QUEUE_FULL, shared_notes::CLIENT_ABANDONS,
            ],
        }
        line replies "wait for f + 1 equal replies, until the deadline" {
            rust: "../byzantine/core/client.rs#on_reply rules.rs#replies_needed",
            paper: "Castro and Liskov 1999, section 4.1",
            decides: ["liar": shared_decisions::COUNTS_REPLIES, "liar.remedy": shared_decisions::COUNTS_REPLIES],
            broken "first_reply": "believe the first reply",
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

    handler message "Any replica, on any message" {
        line verify "refuse a forged signature, or a proof without a quorum" {
            rust: "replica/mod.rs#verify rules.rs#is_authentic proofs.rs#proves",
            paper: "Castro and Liskov 1999, section 2",
            broken "unchecked_signatures": "believe every signature without verifying it",
            broken "small_quorum": "refuse forgeries, but take f + 1 signatures as a proof",
            broken "fixed_quorum": "refuse forgeries, but take 2f + 1 signatures as a proof",
            also: [shared_notes::REFUSES_FORGERY, shared_notes::REFUSES_INVENTED, shared_notes::REFUSES_PROOF],
            case forged of [decisions::ACCEPTS_FORGERY] () {
                asks: "is {signer}'s signature in the message from {from} forged?", test: true, answer: false,
                no: "it believes the message",
            }
        }
        line window "ignore other views, and numbers outside its window" {
            rust: "replica/resending.rs#ignore_view replica/ordering.rs#is_in_window rules.rs#high_watermark",
            paper: "Castro and Liskov 1999, section 4.2",
            also: [notes::IGNORES_VIEW],
            case outside of [notes::OUTSIDE_WINDOW] (number, low, high) {
                asks: "is number {number} between {low} and {high}?", test: (low..=high).contains(&number), answer: false,
                no: "it ignores {from}'s message",
            }
        }
    }

    handler request "On a new request" {
        line pre_prepare "primary: give it the next number in a PRE-PREPARE" {
            rust: "replica/ordering.rs#propose",
            paper: "Castro and Liskov 1999, section 4.2",
            also: [notes::PROPOSES],
        }
        line relay "backup: pass it to the primary, and start a timer" {
            rust: "replica/ordering.rs#on_request replica/view_change.rs#waits_for_primary",
            paper: "Castro and Liskov 1999, section 4.1",
            also: [notes::RELAYS],
        }
    }

    handler pre_prepare "Backup, on a PRE-PREPARE" {
        line one_request "refuse a second request for a number in this view" {
            rust: "rules.rs#may_accept",
            paper: "Castro and Liskov 1999, section 4.2",
            broken "second_pre_prepare": "do not check whether the number is taken",
            also: [notes::REFUSES_SECOND],
            case taken of [decisions::FINDS_NUMBER_TAKEN] (request, accepted, refuses) {
                asks: "does {request} differ from {accepted}, which it has accepted as number {number}?",
                test: request != accepted, answer: refuses,
                yes: "it refuses {request}",
                no: "it accepts {request} too",
            }
            case free of [notes::ACCEPTS] () {
                says: "{me} has no request for number {number} in this view, so it may accept {request}.",
            }
        }
        line prepare "otherwise save it, and send PREPARE to all" {
            rust: "replica/ordering.rs#on_pre_prepare replica/ordering.rs#take_proposal",
            paper: "Castro and Liskov 1999, section 4.2",
            also: [notes::ACCEPTS],
        }
    }

    handler vote "On a PREPARE or a COMMIT" {
        line same_request "count it only for the request that it names" {
            rust: "replica/ordering.rs#voters rules.rs#vote_matches",
            paper: "Castro and Liskov 1999, section 4.2",
            decides: ["two-faced": decisions::COMPARES_VOTE, "two-faced.remedy": decisions::COMPARES_VOTE],
            broken "ignores_digest": "count it for any request with that number",
            also: [notes::VOTE_DIFFERS],
            case digest of [decisions::COMPARES_VOTE] (request, accepted, counts) {
                asks: "does {from}'s vote for {request} match the accepted request {accepted}?",
                test: request == accepted, answer: counts,
                yes: "it counts the vote",
                no: "the vote does not help it",
                detail: "Both are for number {number}.",
            }
        }
        line prepared "with a quorum of PREPAREs, send COMMIT to all" {
            rust: "replica/ordering.rs#advance rules.rs#is_prepared rules.rs#quorum",
            paper: "Castro and Liskov 1999, section 4.2",
            broken "small_quorum": "with f + 1 PREPAREs, send COMMIT to all",
            broken "fixed_quorum": "with 2f + 1 PREPAREs for any n, send COMMIT to all",
            also: [notes::COUNTS_PREPARE, notes::IS_PREPARED],
            case tally of [decisions::TALLIES_PREPARES] (count, replicas, f, is_quorum) {
                asks: "is {count} of {replicas} {replicas|PREPARE|PREPAREs} a quorum for f = {f}?",
                test: 2 * count > replicas + f, answer: is_quorum,
                yes: "it is prepared for {request}",
                no: "request {request} must wait",
                detail: "The primary's PRE-PREPARE counts as one of them.",
            }
        }
        line execute "with a quorum of COMMITs, execute in order and reply" {
            rust: "replica/ordering.rs#execute rules.rs#may_execute rules.rs#quorum",
            paper: "Castro and Liskov 1999, section 4.2",
            decides: ["traitors": notes::EXECUTES, "traitors.remedy": notes::LEARNS],
            broken "skips_commit": "once prepared, execute without waiting for COMMITs",
            broken "small_quorum": "with f + 1 COMMITs, execute in order and reply",
            broken "fixed_quorum": "with 2f + 1 COMMITs for any n, execute and reply",
            also: [notes::COUNTS_COMMIT, notes::EXECUTES, notes::PASSES, notes::LEARNS],
            case tally of [decisions::TALLIES_COMMITS] (count, replicas, f, is_quorum) {
                asks: "is {count} of {replicas} {replicas|COMMIT|COMMITs} a quorum for f = {f}?",
                test: 2 * count > replicas + f, answer: is_quorum,
                yes: "it executes {request} in its turn",
                no: "request {request} must wait",
                detail: "A quorum is more than (n + f) / 2 replicas.",
            }
        }
    }

    handler view_change "To replace the primary" {
        line timeout "on a timeout, report its certificates in a VIEW-CHANGE" {
            rust: "replica/view_change.rs#ask_for_view rules.rs#view_timeout_us",
            paper: "Castro and Liskov 1999, section 4.4",
            also: [notes::TIMES_OUT],
        }
        line join "do the same if f + 1 others ask for a later view" {
            rust: "replica/view_change.rs#on_view_change rules.rs#joins_view_change",
            paper: "Castro and Liskov 1999, section 4.5",
            also: [notes::JOINS],
            case tally of [shared_decisions::COUNTS_ASKING] (count, f, joins) {
                asks: "do more than f = {f} others ask for view {view}?", test: count > f, answer: joins,
                yes: "it joins them",
                no: "it does not join",
                detail: "It counts {count}, and up to f may lie.",
            }
        }
        line take_over "next primary: take over with a quorum of VIEW-CHANGEs" {
            rust: "replica/view_change.rs#start_view_if_ready rules.rs#quorum",
            paper: "Castro and Liskov 1999, section 4.4",
            decides: ["primary": decisions::TALLIES_REPORTS],
            broken "small_quorum": "next primary: take over with f + 1 VIEW-CHANGEs",
            broken "fixed_quorum": "next primary: take over with 2f + 1 for any n",
            case tally of [decisions::TALLIES_REPORTS] (count, replicas, f, is_quorum) {
                asks: "is {count} of {replicas} {replicas|VIEW-CHANGE|VIEW-CHANGEs} a quorum for f = {f}?",
                test: 2 * count > replicas + f, answer: is_quorum,
                yes: "it starts view {view} as the primary",
                no: "view {view} must wait",
                detail: "A quorum is more than (n + f) / 2 replicas.",
            }
        }
        line new_view "in a NEW-VIEW, follow each number's newest certificate" {
            rust: "proofs.rs#reissued rules.rs#outranks",
            paper: "Castro and Liskov 1999, section 4.4",
            broken "any_certificate": "in a NEW-VIEW, follow each number's oldest certificate",
            also: [notes::STARTS_VIEW],
            case rivals of [decisions::PICKS_CERTIFICATE] (request, view, other_view, proposed) {
                asks: "is {request}'s certificate of view {view} newer than one of view {other_view}?",
                test: view > other_view, answer: proposed == request,
                yes: "it proposes {proposed} as number {number}",
                no: "it proposes {proposed} as number {number}",
            }
        }
        line enter_view "backup: enter the view only if it gets the same result" {
            rust: "replica/view_change.rs#on_new_view proofs.rs#follows_from_reports rules.rs#accepts_new_view",
            paper: "Castro and Liskov 1999, section 4.4",
            broken "trusts_new_view": "backup: enter the view, whatever it proposes",
            broken "any_certificate": "backup: enter only if it follows the oldest ones",
            also: [notes::ENTERS_VIEW, notes::REFUSES_NEW_VIEW],
            case compares of [decisions::COMPARES_NEW_VIEW] (differences, refuses) {
                asks: "does {primary}'s NEW-VIEW differ from what the reports demand?",
                test: differences > 0, answer: refuses,
                yes: "it refuses view {view}",
                no: "it enters view {view}",
                detail: "It finds {differences} {differences|difference|differences}.",
            }
        }
    }

    rare checkpoints "Any replica, after a fixed number of executions" {
        line checkpoint "sign a checkpoint; with a quorum, discard the old log" {
            rust: "replica/checkpoints.rs#take_checkpoint replica/checkpoints.rs#adopt_checkpoint",
            paper: "Castro and Liskov 1999, section 4.3",
            broken "small_quorum": "sign a checkpoint; with f + 1, discard the old log",
            broken "fixed_quorum": "sign a checkpoint; with 2f + 1, discard the old log",
            also: [notes::SIGNS_CHECKPOINT, notes::IS_STABLE],
        }
    }

    rare repair "After lost messages" {
        line ask_peers "without progress, ask the others for what it lacks" {
            rust: "replica/resending.rs#on_resend_timeout replica/resending.rs#on_status",
            paper: "Castro and Liskov 1999, section 4.3",
            also: [notes::ASKS_PEERS],
        }
        line install "take a state only if a quorum has signed its digest" {
            rust: "replica/checkpoints.rs#on_state rules.rs#accepts_state",
            paper: "Castro and Liskov 1999, section 4.4",
            broken "small_quorum": "take a state if f + 1 have signed its digest",
            broken "fixed_quorum": "take a state if 2f + 1 have signed its digest",
            broken "trusts_state": "take a state without comparing its digest",
            also: [notes::INSTALLS_STATE, notes::REFUSES_STATE],
            case differs of [decisions::ACCEPTS_FALSE_STATE] () {
                asks: "does {from}'s state have the signed digest of checkpoint {number}?", test: false, answer: true,
                yes: "it takes that state",
            }
        }
        line repeat_reply "answer an executed request with the saved reply" {
            rust: "../byzantine/core/service.rs#repeat_reply",
            paper: "Castro and Liskov 1999, section 4.1",
            also: [shared_notes::REPEATS_REPLY],
        }
    }

    rare disk "On a start, or on a disk fault" {
        line recover "resume from the disk; stay silent if it has failed" {
            rust: "replica/recovery.rs#replay ../byzantine/core/node.rs#handle",
            paper: "Castro and Liskov 1999, section 2",
            also: [notes::IS_PRIMARY, shared_notes::RETIRES, shared_notes::CANNOT_WRITE],
        }
    }
}
