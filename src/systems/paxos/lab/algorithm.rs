//! The pseudocode that the page shows beside the picture. The two modes share only the acceptor's lines.

use super::setup::SETTINGS;
use crate::core::rules::MUTANTS;
use crate::core::{decisions, notes};
use netsplit_contract::requirements::Condition::{self, Above, Is};
use netsplit_raft::core::notes as raft_notes;
use netsplit_toolkit::algorithm;

const SINGLE: Condition = Is("mode", 0);
const MULTI: Condition = Is("mode", 1);

/// The smallest of the numbers `first`, `first + step` and so on that is above `seen`.
fn next_above(seen: i64, first: i64, step: i64) -> i64 {
    seen + 1 + (first - seen - 1).rem_euclid(step.max(1))
}

algorithm! {
    system: "paxos", settings: SETTINGS, mutants: MUTANTS;

    handler request "Proposer, on a request" if [SINGLE] {
        line prepare "if idle, send Prepare with a higher ballot of its own" {
            rust: "proposer.rs#on_request proposer.rs#prepare rules.rs#next_ballot",
            paper: "Lamport 2001, section 2.2",
            broken "shared_ballots": "send Prepare with the next ballot, even another's",
            also: [notes::PREPARES, notes::JOINS, notes::TOO_MANY],
            case foreign of [decisions::PICKS_BALLOT] (ballot, seen, first, step) {
                when: ballot != next_above(seen, first, step),
                asks: "is {ballot} its next ballot above {seen}, counting from {first} in steps of {step}?",
                test: ballot == next_above(seen, first, step), answer: true,
                yes: "it starts that ballot",
            }
            case picks of [decisions::PICKS_BALLOT] (seen, first, step) {
                says: "{me} starts ballot {ballot}, its next one above {seen}.",
                result: ballot = next_above(seen, first, step),
                detail: "Its ballots begin with {first} and go in steps of {step}, so no other node uses them.",
            }
        }
    }

    handler timeout "Any server, on an election timeout" if [MULTI] {
        line campaign "pick a higher ballot; send one Prepare for all slots" {
            rust: "server/election.rs#on_election_timeout rules.rs#next_ballot",
            paper: "Lamport 2001, section 3",
            broken "shared_ballots": "send Prepare with the next ballot, even another's",
            also: [notes::CAMPAIGNS],
            case foreign of [decisions::PICKS_BALLOT] (ballot, seen, first, step) {
                when: ballot != next_above(seen, first, step),
                asks: "is {ballot} its next ballot above {seen}, counting from {first} in steps of {step}?",
                test: ballot == next_above(seen, first, step), answer: true,
                yes: "it starts that ballot",
            }
            case picks of [decisions::PICKS_BALLOT] (seen, first, step) {
                says: "{me} starts ballot {ballot}, its next one above {seen}.",
                result: ballot = next_above(seen, first, step),
                detail: "Its ballots begin with {first} and go in steps of {step}, so no other node uses them.",
            }
        }
    }

    handler prepare "Acceptor, on a Prepare" {
        line reject_prepare "reject it if it has promised a higher ballot" {
            rust: "rules.rs#may_promise",
            paper: "Lamport 2001, section 2.2",
            also: [notes::REJECTS_PREPARE],
            case first of [decisions::CHECKS_PREPARE] (promised) {
                when: promised == 0,
                says: "{me} has promised nothing yet, so it may promise ballot {ballot}.",
            }
            case lower of [decisions::CHECKS_PREPARE] (ballot, promised, rejects) {
                asks: "is ballot {ballot} below its promise of ballot {promised}?", test: ballot < promised, answer: rejects,
                yes: "it rejects the Prepare",
                no: "it promises",
            }
        }
        line promise "otherwise save the promise, and report its last vote" {
            rust: "acceptor.rs#on_prepare rules.rs#saves_promise",
            paper: "Lamport 2001, section 2.2",
            broken "promise_not_saved": "otherwise promise and report, without saving",
            also: [notes::PROMISES, notes::PROMISES_AND_REPORTS, notes::PROMISES_AND_REPORTS_SLOTS],
            case unsaved of [decisions::SKIPS_SAVING] (ballot, promised) {
                asks: "is ballot {ballot} above its promise of ballot {promised}?", test: ballot > promised, answer: false,
                no: "it does not save the new promise",
            }
        }
    }

    handler promise "Proposer, on a promise" if [SINGLE] {
        line promises "wait for promises from a quorum" {
            rust: "proposer.rs#on_promise rules.rs#majority rules.rs#prepare_quorum",
            paper: "Lamport 2001, section 2.2",
            broken "even_majority": "wait for promises from half of the acceptors",
            broken "disjoint_quorums": "wait for too few promises to meet every voting quorum",
            also: [notes::COUNTS_PROMISE],
            case majority of [decisions::TALLIES_PROMISES] (count, acceptors, size, is_enough) {
                when: size == 0,
                asks: "is {count} of {acceptors} {acceptors|promise|promises} a majority?",
                test: 2 * count > acceptors, answer: is_enough,
                yes: "it goes on to propose",
                no: "it waits for more",
                detail: "It counts the promises for ballot {ballot}.",
            }
            case flexible of [decisions::TALLIES_PROMISES] (count, size, is_enough) {
                asks: "{count|does|do} {count} {count|promise|promises} reach the quorum of {size}?",
                test: count >= size, answer: is_enough,
                yes: "it goes on to propose",
                no: "it waits for more",
                detail: "It counts the promises for ballot {ballot}.",
            }
        }
        line adopt "if any reports a vote, propose the highest one's value" {
            rust: "rules.rs#value_to_propose rules.rs#replaces_reported_vote",
            paper: "Lamport 2001, section 2.2",
            decides: ["adopt": notes::IGNORES_VOTE, "adopt.remedy": notes::ADOPTS],
            broken "own_value": "ignore the reported votes",
            broken "first_reported": "if any reports a vote, propose the first one's value",
            also: [notes::ADOPTS, notes::ADOPTS_SAME, notes::IGNORES_VOTE, notes::PASSES_OVER],
            case none of [notes::PROPOSES_OWN] () {
                says: "{me} finds no vote in the promises for ballot {ballot}.",
            }
            case higher of [decisions::WEIGHS_VOTE] (value, taken_from, reported, voted_in) {
                when: taken_from > 0 && value != reported,
                asks: "is the vote for {reported} in ballot {voted_in} higher than the one in ballot {taken_from}?",
                test: voted_in > taken_from, answer: false,
                no: "it proposes {value}",
            }
            case reported of [decisions::WEIGHS_VOTE] (value, reported, voted_in) {
                asks: "does a promise report a vote for {reported}?", test: voted_in > 0, answer: value == reported,
                yes: "it must propose {value}",
                no: "it proposes {value}",
                detail: "{from}'s vote in ballot {voted_in} is the highest one reported.",
            }
        }
        line own_value "otherwise propose its own value" {
            rust: "proposer.rs#propose",
            paper: "Lamport 2001, section 2.2",
            also: [notes::PROPOSES_OWN],
        }
    }

    handler candidate "Candidate, on a promise" if [MULTI] {
        line lead "with promises from a quorum, become the leader" {
            rust: "server/election.rs#on_promise rules.rs#majority rules.rs#prepare_quorum",
            paper: "Lamport 2001, section 3",
            decides: ["leader": notes::LEADS],
            broken "even_majority": "with promises from half, become the leader",
            broken "disjoint_quorums": "lead with too few promises to meet every voting quorum",
            also: [notes::COUNTS_PROMISE, notes::LEADS],
            case majority of [decisions::TALLIES_PROMISES] (count, acceptors, size, is_enough) {
                when: size == 0,
                asks: "is {count} of {acceptors} {acceptors|promise|promises} a majority?",
                test: 2 * count > acceptors, answer: is_enough,
                yes: "it becomes the leader",
                no: "it waits for more",
                detail: "It counts the promises for ballot {ballot}.",
            }
            case flexible of [decisions::TALLIES_PROMISES] (count, size, is_enough) {
                asks: "{count|does|do} {count} {count|promise|promises} reach the quorum of {size}?",
                test: count >= size, answer: is_enough,
                yes: "it becomes the leader",
                no: "it waits for more",
                detail: "It counts the promises for ballot {ballot}.",
            }
        }
        line propose_again "in each slot, propose the highest reported vote again" {
            rust: "server/election.rs#become_leader rules.rs#value_to_propose rules.rs#replaces_reported_vote",
            paper: "Lamport 2001, section 3",
            broken "own_value": "ignore the reported votes",
            broken "first_reported": "in each slot, propose the first reported vote again",
            also: [notes::PROPOSES_AGAIN],
        }
        line fill_holes "fill the holes between those slots with no-ops" {
            rust: "rules.rs#value_for_hole",
            paper: "Lamport 2001, section 3",
            decides: ["hole": notes::LEAVES_HOLES, "hole.remedy": notes::FILLS_HOLES],
            broken "leaves_holes": "leave the holes between those slots empty",
            case fills of [notes::FILLS_HOLES] (count) {
                asks: "do the reported votes leave a hole?", test: count > 0, answer: true,
                yes: "it proposes a no-op for slot {first}",
                detail: "It fills {count} {count|hole|holes} in all.",
            }
            case leaves of [notes::LEAVES_HOLES] (count) {
                asks: "do the reported votes leave a hole?", test: count > 0, answer: false,
                no: "it leaves {count} {count|slot|slots} empty, starting at slot {first}",
            }
        }
    }

    handler leader "As the leader" if [MULTI] {
        line propose "send each request in an Accept for the next slot" {
            rust: "server/execution.rs#on_request server/replication.rs#propose",
            paper: "Lamport 2001, section 3",
            also: [notes::PROPOSES_COMMAND],
        }
        line heartbeat "announce what is chosen; repeat overdue Accepts" {
            rust: "server/replication.rs#send_heartbeats server/replication.rs#resend_overdue",
            paper: "Lamport 2001, section 3",
            case repeats of [notes::RESENDS] () {
                says: "{me} still lacks votes in {count} {count|slot|slots}, starting at slot {first}, so it asks again.",
            }
            case first of [decisions::SENDS_HEARTBEATS] (slot) {
                when: slot == 0,
                says: "{me} tells all that it leads ballot {ballot}. It has no chosen slot to announce.",
            }
            case sends of [decisions::SENDS_HEARTBEATS] () {
                says: "{me} tells all that it leads ballot {ballot}, and that the slots up to {slot} are chosen.",
            }
        }
    }

    handler accept "Acceptor, on a proposal (Accept)" {
        line reject_accept "reject it if it has promised a higher ballot" {
            rust: "rules.rs#may_vote",
            paper: "Lamport 2001, section 2.2",
            broken "breaks_promise": "never reject it, whatever it has promised",
            also: [notes::REJECTS_ACCEPT],
            case first of [decisions::CHECKS_ACCEPT] (promised) {
                when: promised == 0,
                says: "{me} has promised nothing yet, so it may vote in ballot {ballot}.",
            }
            case lower of [decisions::CHECKS_ACCEPT] (ballot, promised, rejects) {
                asks: "is ballot {ballot} below its promise of ballot {promised}?", test: ballot < promised, answer: rejects,
                yes: "it rejects the proposal",
                no: "it votes",
            }
        }
        line vote "otherwise save a vote, which is also a promise" {
            rust: "acceptor.rs#on_accept rules.rs#promise_after_vote",
            paper: "Lamport 2001, section 2.2",
            broken "vote_keeps_promise": "otherwise save a vote, but keep the old promise",
            also: [notes::VOTES, notes::VOTES_IN_SLOT, notes::VOTES_IN_SLOTS],
            case ahead of [decisions::VOTES_AHEAD] (ballot, promised, raises) {
                asks: "is ballot {ballot} above its promise of ballot {promised}?", test: ballot > promised, answer: raises,
                yes: "it votes and raises its promise",
                no: "it votes without raising its promise",
            }
        }
    }

    handler vote "Proposer, on a vote" if [SINGLE] {
        line chosen "a quorum of votes in one ballot chooses the value" {
            rust: "proposer.rs#on_vote rules.rs#counts_toward rules.rs#majority",
            paper: "Lamport 2001, section 2.3",
            broken "mixed_ballots": "a quorum of votes from any ballots chooses the value",
            broken "even_majority": "half of the votes in one ballot choose the value",
            also: [notes::COUNTS_VOTE, notes::LEARNS],
            case majority of [decisions::TALLIES_VOTES] (count, acceptors, size, is_enough) {
                when: size == 0,
                asks: "is {count} of {acceptors} {acceptors|vote|votes} in ballot {ballot} a majority?",
                test: 2 * count > acceptors, answer: is_enough,
                yes: "it takes the value as chosen",
                no: "it waits for more",
            }
            case flexible of [decisions::TALLIES_VOTES] (count, size, is_enough) {
                asks: "{count|does|do} {count} {count|vote|votes} in ballot {ballot} reach the quorum of {size}?",
                test: count >= size, answer: is_enough,
                yes: "it takes the value as chosen",
                no: "it waits for more",
            }
        }
    }

    handler slot_vote "Leader, on a vote" if [MULTI] {
        line slot_chosen "a quorum of votes in its ballot chooses the slot" {
            rust: "server/replication.rs#count_vote rules.rs#counts_toward rules.rs#majority",
            paper: "Lamport 2001, section 3",
            broken "mixed_ballots": "a quorum of votes from any ballots chooses the slot",
            broken "even_majority": "half of the votes in its ballot choose the slot",
            also: [notes::SLOT_CHOSEN],
            case majority of [decisions::TALLIES_SLOT] (count, acceptors, size, is_enough) {
                when: size == 0,
                asks: "is {count} of {acceptors} {acceptors|vote|votes} a majority?",
                test: 2 * count > acceptors, answer: is_enough,
                yes: "it takes slot {slot} as chosen",
                no: "it waits for more",
                detail: "It counts the saved votes in slot {slot}.",
            }
            case flexible of [decisions::TALLIES_SLOT] (count, size, is_enough) {
                asks: "{count|does|do} {count} {count|vote|votes} reach the quorum of {size}?",
                test: count >= size, answer: is_enough,
                yes: "it takes slot {slot} as chosen",
                no: "it waits for more",
                detail: "It counts the saved votes in slot {slot}.",
            }
        }
    }

    handler failure "Proposer, on a rejection or a timeout" if [SINGLE] {
        line give_up "give up the ballot" {
            rust: "proposer.rs#on_reject proposer.rs#give_up_ballot",
            paper: "Lamport 2001, section 2.2",
            also: [notes::BALLOT_TIMES_OUT],
            case higher of [notes::IS_PREEMPTED] (higher, ballot) {
                asks: "is {from}'s promise of ballot {higher} above its own ballot {ballot}?",
                test: higher > ballot, answer: true,
                yes: "it gives up that ballot",
            }
        }
        line back_off "retry after a random backoff whose limit doubles" if [Is("retries", 1)] {
            rust: "rules.rs#longest_backoff_us",
            paper: "Lamport 2001, section 2.4",
            decides: ["duel": decisions::BACKS_OFF, "duel.remedy": decisions::BACKS_OFF],
            broken "no_backoff": "retry at once",
            case waits of [decisions::BACKS_OFF] (first, failures) {
                says: "{me} waits for up to {longest} before its next ballot.",
                result: longest = first << failures.clamp(0, 6),
                detail: "The limit is {first}, doubled for {failures} earlier {failures|failure|failures}, at most 6 times.",
            }
            case at_once of [decisions::RETRIES_AT_ONCE] () {
                says: "{me} has just waited, and ballot {ballot} was outdated from the start, so it retries at once.",
            }
        }
    }

    handler learner "Learner, on a proposer's notice" if [SINGLE] if [Above("learners", 0)] {
        line learn "take the value as chosen" {
            rust: "node.rs#handle_at_learner",
            paper: "Lamport 2001, section 2.3",
            also: [notes::IS_TOLD],
        }
    }

    handler notice "Follower, on hearing that a slot is chosen" if [MULTI] {
        line learn_slot "use its vote from the leader's ballot, or else fetch" {
            rust: "server/learning.rs#on_commit_notice rules.rs#notice_covers",
            paper: "Lamport 2001, section 2.3",
            broken "notice_without_ballot": "use its vote from any ballot, or else fetch",
            also: [notes::LEARNS_SLOTS, notes::FETCHES, notes::CATCHES_UP],
            case ballot of [decisions::COMPARES_NOTICE] (voted_in, ballot, executes) {
                asks: "is ballot {voted_in} of its vote the leader's ballot {ballot}?",
                test: voted_in == ballot, answer: executes,
                yes: "it executes that vote in slot {slot}",
                no: "it must fetch slot {slot}",
            }
        }
    }

    handler server "Any server" if [MULTI] {
        line follow "yield to a higher ballot, and reject a lower one" {
            rust: "server/election.rs#see_ballot server/election.rs#follow server/learning.rs#on_heartbeat",
            paper: "Lamport 2001, section 3",
            also: [notes::FOLLOWS, notes::STEPS_DOWN],
            case higher of [notes::STEPS_DOWN] (ballot, own) {
                when: ballot != own,
                asks: "is ballot {ballot} higher than its own ballot {own}?", test: ballot > own, answer: true,
                yes: "it steps down",
                detail: "The message came from {from}.",
            }
            case lower of [notes::REJECTS_HEARTBEAT] (ballot, higher) {
                asks: "is ballot {ballot} lower than ballot {higher}?", test: ballot < higher, answer: true,
                yes: "it rejects {from}'s heartbeat",
                detail: "Its reply names the higher ballot.",
            }
        }
        line execute "execute the chosen slots in order; the leader replies" {
            rust: "server/execution.rs#learn server/execution.rs#execute",
            paper: "Lamport 2001, section 3",
            also: [notes::EXECUTES, notes::REPLIES],
            case hole of [notes::CHOSEN_OUT_OF_ORDER] (slot, waits_for) {
                asks: "is slot {slot} next in order?", test: slot == waits_for, answer: false,
                no: "it waits for slot {waits_for}",
                detail: "Slot {slot} is chosen, but it lies behind a hole.",
            }
        }
    }

    rare client_request "Any server, on a client's request" if [MULTI] {
        line redirect "unless it leads, name the leader or refuse" {
            rust: "server/execution.rs#on_request",
            paper: "Lamport 2001, section 3",
            also: [notes::REDIRECTS, notes::KNOWS_NO_LEADER],
        }
        line duplicate "never execute a repeated request twice" {
            rust: "rules.rs#is_repeated",
            paper: "Van Renesse and Altinbuken 2015",
            also: [notes::SKIPS_REPEATED, notes::IGNORES_REPEATED],
        }
    }

    rare client "Client" if [MULTI] {
        line send "send a request to the presumed leader" {
            rust: "client.rs#handle",
            paper: "Ongaro and Ousterhout 2014, section 8",
            also: [
                raft_notes::CLIENT_SENDS, raft_notes::CLIENT_FOLLOWS_REDIRECT, raft_notes::CLIENT_BACKS_OFF,
                raft_notes::CLIENT_QUEUE_FULL,
            ],
        }
        line retry "without a reply, try another server until the deadline" {
            rust: "client.rs#handle",
            paper: "Ongaro and Ousterhout 2014, section 8",
            also: [raft_notes::CLIENT_RETRIES, raft_notes::CLIENT_GIVES_UP, raft_notes::CLIENT_ABANDONS],
        }
    }

    rare disk "On a start, or on a disk fault" {
        line recover "load promise and votes; exit if the disk is full" {
            rust: "acceptor.rs#recover",
            paper: "Lamport 2001, section 2.5",
            also: [notes::CANNOT_WRITE],
            case none of [decisions::LOADS_PROMISE] (promised) {
                when: promised == 0,
                says: "{me} finds no promise on its disk.",
            }
            case loads of [decisions::LOADS_PROMISE] () {
                says: "{me} finds its promise of ballot {promised} on its disk.",
            }
        }
        line lost_disk "if it has lost records, never promise or vote again" {
            rust: "rules.rs#is_voter rules.rs#may_rejoin",
            paper: "Chandra, Griesemer and Redstone 2007, section 5.1",
            broken "rejoins_empty": "promise and vote even if it has lost records",
            broken "rejoins_after_one_slot": "if it has lost records, sit out only one slot",
            also: [notes::LOST_DISK, notes::STAYS_SILENT],
            case rejoins of [notes::REJOINS] () {
                asks: "has it lost records of its promises and votes?", test: true, answer: false,
                no: "it takes part again",
            }
        }
        line last_ballot "propose only above the last ballot on its own disk" if [SINGLE] {
            rust: "proposer.rs#recover rules.rs#last_used_ballot",
            paper: "Lamport 2001, section 2.5",
            broken "reuses_ballot": "forget its ballots, and use them again",
            also: [notes::CANNOT_PROPOSE],
            case recalls of [decisions::RECALLS_BALLOT] (seen, saved) {
                asks: "does its disk show that it has used ballot {saved}?", test: saved > 0, answer: seen == saved,
                yes: "it goes on above that ballot",
                no: "it begins with its first ballot again",
            }
        }
    }
}
