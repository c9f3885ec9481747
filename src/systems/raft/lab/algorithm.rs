//! The pseudocode that the page shows beside the picture.

use super::SETTINGS;
use crate::core::{MUTANTS, decisions, notes};
use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_toolkit::algorithm;

algorithm! {
    system: "raft", settings: SETTINGS, mutants: MUTANTS;

    handler message "Any server, on any message" {
        line higher_term "if its term is higher, take it and become a follower" {
            rust: "election.rs#adopt_term rules.rs#steps_down_for_response",
            paper: "Ongaro and Ousterhout 2014, section 5.1",
            decides: ["disruptive": notes::STEPS_DOWN_TERM],
            broken "leader_ignores_higher_term": "a leader ignores a higher term in a reply",
            case steps_down of [notes::STEPS_DOWN_TERM] (term, old_term) {
                asks: "is term {term} higher than its term {old_term}?", test: term > old_term, answer: true,
                yes: "it steps down",
                detail: "The message came from {from}.",
            }
            case adopts of [notes::ADOPTS_TERM] (term, old_term) {
                asks: "is term {term} higher than its term {old_term}?", test: term > old_term, answer: true,
                yes: "it takes that term",
                detail: "The message came from {from}.",
            }
            case ignores of [notes::IGNORES_HIGHER_TERM] (its_term, term) {
                asks: "is term {its_term} higher than its term {term}?", test: its_term > term, answer: false,
                no: "it keeps leading",
            }
        }
        line lower_term "if its term is lower, refuse or ignore it" {
            rust: "replication.rs#follows rules.rs#vote_is_of_this_election rules.rs#ack_is_of_this_leadership",
            paper: "Ongaro and Ousterhout 2014, section 5.1",
            broken "stale_vote_resp": "count a vote even if its term is lower",
            broken "stale_ack_other_leadership": "count a confirmation even if its term is lower",
            case refuses of [notes::VOTE_REFUSED_TERM, notes::REFUSES_OLD_LEADER] (its_term, term) {
                asks: "is term {its_term} lower than its term {term}?", test: its_term < term, answer: true,
                yes: "it refuses",
                detail: "Its reply tells the sender the newer term.",
            }
            case ignores of [notes::IGNORES_STALE_VOTE, notes::IGNORES_STALE_ACK] (its_term, term) {
                when: its_term != term,
                asks: "is term {its_term} lower than its term {term}?", test: its_term < term, answer: true,
                yes: "it ignores the reply",
            }
            case counts of [decisions::COUNTS_OLD_REPLY] (its_term, term) {
                asks: "is term {its_term} lower than its term {term}?", test: its_term < term, answer: false,
                no: "it counts the reply",
            }
        }
    }

    handler timeout "On an election timeout, which is random" {
        line pre_vote "first ask whether a majority would vote for it" if [Is("pre_vote", 1)] {
            rust: "election.rs#become_pre_candidate election.rs#would_grant rules.rs#term_of_a_refused_pre_vote",
            paper: "Ongaro 2014 (thesis), section 9.6",
            decides: ["disruptive.remedy": decisions::TALLIES_PRE_VOTES],
            broken "pre_vote_hides_term": "first ask, but refusals hide the voter's term",
            broken "even_majority": "first ask whether half would vote for it",
            broken "count_dup_votes": "first ask, and count a repeated answer twice",
            broken "fixed_timeout": "first ask, after the same timeout as all others",
            also: [
                notes::TIMES_OUT_PRE, notes::ASKS_AGAIN_PRE, notes::WINS_PRE_VOTE, notes::GRANTS_PRE_VOTE, notes::PRE_VOTE_REFUSED_TERM,
            ],
            case tally of [decisions::TALLIES_PRE_VOTES] (count, voters, wins) {
                asks: "is {count} of {voters} a majority?", test: 2 * count > voters, answer: wins,
                yes: "it starts the election",
                no: "it keeps its term",
                detail: "A pre-vote changes no term and no vote.",
            }
        }
        line campaign "raise the term, vote for itself, and ask all for votes" {
            rust: "election.rs#become_candidate rules.rs#election_timeout rules.rs#vote_of_a_candidate",
            paper: "Ongaro and Ousterhout 2014, section 5.2",
            broken "fixed_timeout": "start an election after the same timeout as all others",
            broken "no_self_vote": "ask for votes, but do not record its own",
            case first of [notes::TIMES_OUT] () {
                says: "{me} has waited {waited} for a leader, so it asks for votes in term {term}.",
            }
            case again of [notes::ASKS_AGAIN] () {
                says: "{me} has no majority after {waited}, so it asks again in term {term}.",
            }
        }
    }

    handler vote_request "On a request for a vote" {
        line loyal "refuse if it has just heard from a leader" if [Is("pre_vote", 1), Is("check_quorum", 1), Is("reads", 2)] {
            rust: "rules.rs#leader_bars_election rules.rs#protects_leader",
            paper: "Ongaro 2014 (thesis), section 4.2.3",
            broken "dead_leader_bars": "refuse until its own timer has run out",
            broken "removed_server_disrupts": "never refuse a real vote for a leader's sake",
            also: [notes::VOTE_REFUSED_LEADER, notes::PRE_VOTE_REFUSED_LEADER, notes::VOTE_REFUSED_LEASE],
            case recent of [decisions::PROTECTS_LEADER] (silent, timeout, refuses) {
                asks: "is {silent} of silence less than {timeout}?", test: silent < timeout, answer: refuses,
                yes: "it refuses",
                no: "it takes the candidate's term",
                detail: "It still takes {leader} for the leader.",
            }
        }
        line one_vote "refuse if it has voted for another server in this term" {
            rust: "rules.rs#grant_vote",
            paper: "Ongaro and Ousterhout 2014, section 5.2",
            case voted of [notes::VOTE_REFUSED_VOTED] (voted_for, candidate) {
                asks: "has it voted for a server other than {candidate}?", test: voted_for != candidate, answer: true,
                yes: "it refuses",
                detail: "It voted for {voted_for} in term {term}.",
            }
        }
        line log_behind "refuse if the candidate's log is behind its own" {
            rust: "rules.rs#is_up_to_date",
            paper: "Ongaro and Ousterhout 2014, section 5.4.1",
            decides: ["stale": notes::VOTE_REFUSED_LOG],
            broken "no_up_to_date_check": "do not compare the logs",
            broken "index_before_term": "refuse only if the candidate's log is shorter",
            also: [notes::VOTE_REFUSED_LOG, notes::PRE_VOTE_REFUSED_LOG],
            case length of [decisions::COMPARES_LOGS] (its_last_term, its_last_index, last_term, last_index, refuses) {
                when: its_last_term == last_term,
                asks: "is entry {its_last_index} behind entry {last_index}?", test: its_last_index < last_index, answer: refuses,
                yes: "it refuses",
                no: "it supports the candidate",
                detail: "Both logs end in term {last_term}, so their length decides.",
            }
            case term of [decisions::COMPARES_LOGS] (its_last_term, last_term, refuses) {
                asks: "is term {its_last_term} behind term {last_term}?", test: its_last_term < last_term, answer: refuses,
                yes: "it refuses",
                no: "it supports the candidate",
                detail: "The terms of the last entries differ, so they decide.",
            }
        }
        line grant "otherwise save the vote, and grant it" {
            rust: "election.rs#grant rules.rs#vote_to_write",
            paper: "Ongaro and Ousterhout 2014, section 5.2",
            broken "no_persist_vote": "otherwise grant the vote, without saving it",
            also: [notes::GRANTS_VOTE],
        }
    }

    handler vote "Candidate, on a vote" {
        line win "with votes from a majority, become the leader" {
            rust: "election.rs#settle_election rules.rs#majority rules.rs#tally",
            paper: "Ongaro and Ousterhout 2014, section 5.2",
            decides: ["leader": notes::BECOMES_LEADER],
            broken "even_majority": "with votes from half, become the leader",
            broken "count_dup_votes": "count messages instead of voters",
            also: [notes::COUNTS_VOTE, notes::BECOMES_LEADER],
            case tally of [decisions::TALLIES] (count, voters, wins) {
                asks: "is {count} of {voters} a majority?", test: 2 * count > voters, answer: wins,
                yes: "it becomes the leader",
                no: "it waits for more votes",
                detail: "Each server has one vote in a term, so only one can win.",
            }
        }
    }

    handler leader "As the leader" {
        line heartbeat "send heartbeats to all" {
            rust: "replication.rs#heartbeat_timeout",
            paper: "Ongaro and Ousterhout 2014, section 5.2",
            also: [notes::PROBES_AGAIN],
            case sends of [decisions::SENDS_HEARTBEATS] () {
                says: "{me} tells all followers that it still leads term {term}.",
            }
        }
        line check_quorum "step down if no majority replies within a timeout" if [Is("check_quorum", 1)] {
            rust: "election.rs#check_quorum rules.rs#keeps_leading",
            paper: "Ongaro 2014 (thesis), section 6.2",
            broken "even_majority": "step down only if less than half reply in time",
            also: [notes::STEPS_DOWN_QUORUM],
            case count of [notes::STEPS_DOWN_QUORUM] (count, voters) {
                when: voters > 0,
                asks: "is {count} of {voters} a majority?", test: 2 * count > voters, answer: false,
                no: "it steps down",
                detail: "It counts itself and those that have replied.",
            }
        }
        line append "append a client's request to the log, and send it to all" {
            rust: "apply.rs#client_request rules.rs#needs_log",
            paper: "Ongaro and Ousterhout 2014, section 5.3",
            broken "local_leader_read": "append writes, but answer reads from its own store",
            also: [notes::PROPOSES, notes::PROPOSES_OTHER, notes::READS_LOCALLY, notes::BATCHES, notes::APPENDS_BATCH],
        }
        line read_index "answer a read once a majority confirms that it leads" if [Above("reads", 0)] {
            rust: "reads.rs#read_index_request rules.rs#read_index",
            paper: "Ongaro 2014 (thesis), section 6.4",
            broken "read_before_commit": "answer reads before it has committed in its term",
            broken "brief_commit_index": "answer a read with one confirmation less",
            broken "removed_leader_counts": "count its own confirmation even after its removal",
            also: [
                notes::ASKS_READ_INDEX, notes::NOTES_READ_INDEX, notes::CONFIRMS_LEADERSHIP, notes::READ_WAITS, notes::ANSWERS_READ,
                notes::DROPS_READ, notes::IGNORES_READ_INDEX,
            ],
        }
        line lease "skip that confirmation while its lease lasts" if [Is("reads", 2)] {
            rust: "reads.rs#lease_end_us rules.rs#trusts_lease",
            paper: "Ongaro 2014 (thesis), section 6.4.1",
            broken "lease_survives_transfer": "trust its lease even while it hands over",
            also: [notes::READS_BY_LEASE],
        }
    }

    handler entries "Follower, on a heartbeat or new entries" {
        line follow "follow the sender, and restart the election timer" {
            rust: "replication.rs#hear_from_leader rules.rs#vote_after_step_down",
            paper: "Ongaro and Ousterhout 2014, section 5.2",
            broken "clear_vote_same_term": "follow the sender, and forget its vote in this term",
            also: [notes::FOLLOWS, notes::YIELDS, notes::SECOND_LEADER],
            case again of [decisions::HEARS_LEADER] () {
                says: "{me} hears from {leader}, and restarts its election timer.",
            }
        }
        line previous "refuse if the entry before them does not match" {
            rust: "rules.rs#logs_agree_at",
            paper: "Ongaro and Ousterhout 2014, section 5.3",
            broken "no_prev_term_check": "refuse only if the entry before them is missing",
            also: [notes::REFUSES_CONFLICT],
            case gap of [notes::REFUSES_GAP] (last_index, prev_index) {
                asks: "is entry {prev_index} missing?", test: last_index < prev_index, answer: true,
                yes: "it refuses",
                detail: "Its log ends at entry {last_index}.",
            }
            case first of [decisions::COMPARES_PREVIOUS] (index) {
                when: index == 0,
                says: "{me} has nothing to compare, because the leader begins with the first entry.",
            }
            case term of [decisions::COMPARES_PREVIOUS] (term, its_term, refuses) {
                asks: "does term {term} differ from term {its_term}?", test: term != its_term, answer: refuses,
                yes: "it refuses",
                no: "it accepts",
                detail: "These are its own and the leader's term for entry {index}.",
            }
        }
        line store "delete what conflicts, save the rest, and confirm" {
            rust: "replication.rs#take_entries rules.rs#truncates_from rules.rs#acknowledged_index rules.rs#ack_waits_for_disk",
            paper: "Ongaro and Ousterhout 2014, section 5.3",
            decides: ["minority": notes::TRUNCATES],
            broken "ae_always_truncates": "delete all later entries, save the new ones, confirm",
            broken "ack_last_index": "save them, and confirm its whole log",
            broken "ack_before_fsync": "confirm them before they are saved",
            also: [notes::ACCEPTS, notes::TRUNCATES, notes::TRUNCATES_COMMITTED],
            case conflict of [decisions::DELETES] (term, its_term) {
                asks: "does term {term} differ from term {its_term}?", test: term != its_term, answer: true,
                yes: "it deletes from entry {index} onward",
                detail: "These are its own and the leader's term for that entry.",
            }
            case confirms of [decisions::CONFIRMS] (verified) {
                says: "{me} confirms its log up to entry {index}, once that is on disk.",
                result: index = verified,
                detail: "Up to entry {verified}, it is known to match the leader's.",
            }
        }
        line install "install a newer snapshot; keep the log if it matches" if [Above("snapshot_entries", 0)] {
            rust: "compaction.rs#install rules.rs#installation rules.rs#membership_after_snapshot",
            paper: "Ongaro 2014 (thesis), figure 5.3",
            broken "snapshot_keeps_conflict": "install a snapshot, and keep a log that contradicts it",
            broken "snapshot_discards_log": "install any snapshot, and discard the whole log",
            broken "snapshot_keeps_members": "install a snapshot, but keep its own list of members",
            also: [notes::RECEIVES_CHUNK, notes::INSTALLS_SNAPSHOT, notes::INSTALLS_SNAPSHOT_KEEPS_LOG, notes::IGNORES_OLD_SNAPSHOT],
        }
        line learn "commit what the leader has, as far as the logs match" {
            rust: "rules.rs#follower_commit",
            paper: "Ongaro and Ousterhout 2014, figure 2",
            broken "commit_to_last_index": "commit what the leader has, as far as its log goes",
            broken "heartbeat_commit_unclipped": "copy the leader's commit index unchecked",
            broken "commit_regress": "take the leader's commit index, even a lower one",
            also: [notes::LEARNS_COMMIT, notes::COMMIT_BEYOND_LOG],
            case moves of [decisions::MOVES_COMMIT] (before, leader_commit, verified) {
                says: "{me} moves its commit index from {before} to {index}.",
                result: index = before.max(leader_commit.min(verified)),
                detail: "The leader's is {leader_commit}, and the logs match up to entry {verified}.",
            }
        }
    }

    handler reply "Leader, on a follower's reply" {
        line backtrack "after a refusal, go back and send earlier entries" {
            rust: "replication.rs#append_rejected",
            paper: "Ongaro and Ousterhout 2014, section 5.3",
            also: [notes::BACKTRACKS, notes::LOST_ACKNOWLEDGED, notes::RECHECKS_LOG, notes::IGNORES_STALE_REJECTION],
        }
        line send_snapshot "if it has discarded those, send its snapshot" if [Above("snapshot_entries", 0)] {
            rust: "compaction.rs#offer_snapshot rules.rs#needs_snapshot",
            paper: "Ongaro 2014 (thesis), section 5.1",
            decides: ["snapshot": notes::SENDS_SNAPSHOT],
            broken "snapshot_off_by_one": "send no snapshot if only its last entry is needed",
            also: [notes::ABANDONS_SNAPSHOT],
            case needed of [notes::SENDS_SNAPSHOT] (next, index) {
                asks: "is entry {next} among the first {index}?", test: next <= index, answer: true,
                yes: "it sends its snapshot",
                detail: "It has discarded those, and {follower} needs entry {next} next.",
            }
            case withheld of [decisions::WITHHOLDS_SNAPSHOT] (next, index) {
                asks: "is entry {next} among the discarded {index}?", test: next <= index, answer: false,
                no: "it sends no snapshot",
            }
        }
        line commit "commit an entry of this term that a majority has" {
            rust: "apply.rs#advance_commit rules.rs#position_of_majority rules.rs#commits_by_counting",
            paper: "Ongaro and Ousterhout 2014, section 5.4.2",
            broken "fig8": "commit an entry of any term that a majority has",
            broken "brief_commit_index": "commit with one copy less, by counting itself twice",
            broken "removed_leader_counts": "count its own copy even after its removal",
            also: [notes::COMMITS],
            case old of [decisions::FINDS_OLD_ENTRY] (entry_term, term, commits) {
                asks: "is term {entry_term} of entry {index} its own term {term}?", test: entry_term == term, answer: commits,
                yes: "it commits",
                no: "it waits",
                detail: "A later leader could still replace that entry.",
            }
            case enough of [notes::COMMITS] (count, voters) {
                when: voters > 0,
                asks: "is {count} of {voters} a majority?", test: 2 * count > voters, answer: true,
                yes: "it commits entry {index}",
                detail: "The entry is saved on {copies}.",
            }
            case waits of [decisions::AWAITS_COPIES] (count, voters) {
                asks: "is {count} of {voters} a majority?", test: 2 * count > voters, answer: false,
                no: "entry {index} has to wait",
                detail: "It counts the servers that have saved the entry.",
            }
        }
    }

    rare snapshots "Any server, when its log has grown" {
        line compact "replace applied entries with a snapshot" {
            rust: "compaction.rs#take_snapshot rules.rs#snapshot_has_sessions",
            paper: "Ongaro 2014 (thesis), section 5.1",
            broken "snapshot_without_sessions": "take a snapshot without the clients' sessions",
            also: [notes::TAKES_SNAPSHOT, notes::LOADS_SNAPSHOT],
        }
    }

    rare request "Any server, on a client's request" {
        line redirect "unless it leads, name the leader or refuse" {
            rust: "apply.rs#client_request",
            paper: "Ongaro and Ousterhout 2014, section 8",
            also: [notes::REDIRECTS, notes::KNOWS_NO_LEADER],
        }
        line duplicate "never apply a repeated request twice" {
            rust: "rules.rs#is_duplicate",
            paper: "Ongaro and Ousterhout 2014, section 8",
            broken "no_session_dedup": "treat a repeated request as a new one",
            also: [notes::SKIPS_DUPLICATE, notes::ANSWERS_AGAIN, notes::ALREADY_IN_LOG, notes::IGNORES_OLD_REQUEST],
            case known of [decisions::COMPARES_REQUESTS] (seq, latest, skips) {
                asks: "has it applied request {seq} of {client}?", test: seq <= latest, answer: skips,
                yes: "it skips the entry",
                no: "it applies the entry",
                detail: "It has applied that client's requests up to {latest}.",
            }
        }
        line apply "apply it once it is committed; the leader replies" {
            rust: "apply.rs#apply",
            paper: "Ongaro and Ousterhout 2014, section 5.3",
            also: [notes::APPLIES, notes::APPLIES_OTHER, notes::ANSWERS],
        }
    }

    rare late "Any server, on a late reply" {
        line late_reply "ignore it if its election or its leadership is over" {
            rust: "replication.rs#is_answer_to_this_leader election.rs#vote_response",
            paper: "Ongaro and Ousterhout 2014, section 5.2",
            also: [notes::IGNORES_LATE_VOTE],
            case deposed of [notes::IGNORES_STALE_ACK] (its_term, term) {
                when: its_term == term,
                says: "{me} does not lead term {term}, so it ignores the reply of {follower}.",
            }
        }
    }

    rare client "Client" {
        line send "send a request to the presumed leader" {
            rust: "client.rs#begin client.rs#redirect",
            paper: "Ongaro and Ousterhout 2014, section 8",
            also: [notes::CLIENT_SENDS, notes::CLIENT_FOLLOWS_REDIRECT, notes::CLIENT_BACKS_OFF, notes::CLIENT_QUEUE_FULL],
        }
        line retry "without a reply, try another server until the deadline" {
            rust: "client.rs#retry client.rs#give_up",
            paper: "Ongaro and Ousterhout 2014, section 8",
            also: [notes::CLIENT_RETRIES, notes::CLIENT_GIVES_UP, notes::CLIENT_ABANDONS],
        }
    }

    rare start "On a start" {
        line recover "load term, vote and log; halt if the disk has failed" {
            rust: "server.rs#start",
            paper: "Ongaro 2014 (thesis), section 3.8",
            also: [
                notes::STARTS, notes::STARTS_GIVEN, notes::RESTARTS, notes::PASSES_OVER_TORN, notes::DISK_CORRUPT, notes::DISK_CONTRADICTS,
                notes::DISK_FULL,
            ],
        }
    }

    rare members "Leader, on an operator's request" {
        line change "make one change at a time, after a commit in its term" {
            rust: "reconfiguration.rs#continue_change rules.rs#may_change_members",
            paper: "Ongaro 2014 (thesis), section 4.1",
            broken "change_before_commit": "change the members before a commit in its term",
            also: [
                notes::ADDS_LEARNERS, notes::AIMS_AT, notes::CAUGHT_UP, notes::CATCHES_UP_AGAIN, notes::ABORTS_CHANGE, notes::PROMOTES,
                notes::REMOVES, notes::REFUSES_NOT_LEADER, notes::REFUSES_UNKNOWN_SERVER, notes::REFUSES_TOO_MANY_SERVERS,
                notes::REFUSES_CHANGE_OPEN, notes::REFUSES_TERM_UNCOMMITTED, notes::REFUSES_TRANSFER_OPEN, notes::REFUSES_LAST_VOTER,
                notes::REFUSES_NOT_VOTER, notes::REFUSES_LEAVING, notes::REFUSES_ALREADY_VOTER, notes::REFUSES_NO_CHANGE,
                notes::REFUSES_NOTHING_TO_COMPACT,
            ],
        }
        line joint "meanwhile, need majorities of the old and the new voters" if [Is("joint_consensus", 1)] {
            rust: "rules.rs#electorates",
            paper: "Ongaro 2014 (thesis), section 4.3",
            broken "joint_as_union": "meanwhile, need one majority of all voters together",
            also: [notes::ENTERS_JOINT, notes::LEAVES_JOINT, notes::COUNTS_JOINT_VOTE],
        }
        line leave "a removed server steps down, and the others ignore it" {
            rust: "reconfiguration.rs#leave election.rs#yields_to_term",
            paper: "Ongaro 2014 (thesis), section 4.2.2",
            also: [notes::STEPS_DOWN_REMOVED, notes::STAYS_OUT, notes::IGNORES_REMOVED, notes::IGNORES_FOREIGN],
        }
        line transfer "to hand over, update the target and let it campaign" {
            rust: "transfer.rs#begin_transfer transfer.rs#timeout_now",
            paper: "Ongaro 2014 (thesis), section 3.10",
            broken "lease_survives_transfer": "hand over, but keep its lease",
            also: [
                notes::BEGINS_TRANSFER, notes::REDIRECTS_IN_TRANSFER, notes::SENDS_TIMEOUT_NOW, notes::TAKES_OVER,
                notes::IGNORES_TIMEOUT_NOW, notes::ABANDONS_TRANSFER,
            ],
        }
    }
}
