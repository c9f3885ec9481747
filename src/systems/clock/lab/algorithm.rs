//! The pseudocode that the page shows beside the picture. Each clock and each mode has its own lines.
//!
//! If processes carry several clocks, the last line of a handler that has the event's note is lit. So the clocks stand in the order in
//! which the captions prefer them: wall, Lamport, hybrid, tree, vector.

use super::formulas::{counted, exceeds, hybrid_after, is_next, merged, raised, time_of};
use super::{DEFAULT_CLOCKS, SETTINGS, mode, observations};
use crate::core::config::Mode;
use crate::core::rules::MUTANTS;
use crate::core::{decisions, notes};
use netsplit_contract::requirements::Condition::{self, Is, Own};
use netsplit_contract::requirements::Fact;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::algorithm;

/// No notice names these facts, so they have no texts.
const PROCESSES: Condition = Own(&Fact { key: "", hint: "", is_true: |plan| matches!(mode(plan), Ok(Mode::Processes(_))) });
const WALL: Condition = Own(&Fact { key: "", hint: "", is_true: stamps_by_wall_clock });
const HYBRID: Condition =
    Own(&Fact { key: "", hint: "", is_true: |plan| matches!(mode(plan), Ok(Mode::Processes(carried)) if carried.hybrid) });
const LAMPORT: Condition = Is("lamport", 1);
const VECTOR: Condition = Is("vector", 1);
const TREE: Condition = Is("itc", 1);

/// The lines that give an event its Lamport time.
pub(crate) const LAMPORT_LINES: &[&str] = &["lamport_local", "lamport_send", "lamport_receive"];

/// A wall clock is a hybrid clock without its logical part.
pub(super) fn stamps_by_wall_clock(plan: &Plan) -> bool {
    plan.setting("wall") == Some(1) && plan.setting("hybrid") == Some(1)
}

algorithm! {
    system: "clock", settings: SETTINGS, mutants: MUTANTS;

    handler start "On a start" if [PROCESSES] {
        line lamport_start "L = 0" if [LAMPORT, DEFAULT_CLOCKS] {
            rust: "process.rs#start",
            paper: "Lamport 1978",
            also: [notes::BEGINS, notes::BEGINS_AGAIN, notes::BEGINS_EMPTY, notes::BEGINS_DAMAGED],
        }
        line hybrid_start "time l = 0, and counter c = 0" if [HYBRID] {
            rust: "process.rs#start",
            paper: "Kulkarni et al. 2014, figure 5",
            also: [notes::BEGINS, notes::BEGINS_AGAIN, notes::BEGINS_EMPTY, notes::BEGINS_DAMAGED],
        }
        line tree_start "the first members split an interval into shares" if [TREE] {
            rust: "process.rs#first_part",
            paper: "Almeida, Baquero, Fonte 2008, section 5.3.2",
            also: [notes::BEGINS],
        }
        line vector_start "V = (0, …, 0), with an entry for each process" if [VECTOR, DEFAULT_CLOCKS] {
            rust: "process.rs#start",
            paper: "Mattern 1989, section 5",
            also: [notes::BEGINS, notes::BEGINS_AGAIN, notes::BEGINS_EMPTY, notes::BEGINS_DAMAGED],
        }
        line new_id "take a process id i that was never used, and save it" {
            rust: "process.rs#start rules.rs#actor",
            paper: "Almeida et al. 2014, section 2",
            broken "counter_restarts": "keep the old process id i after a restart",
            also: [
                notes::BEGINS, notes::BEGINS_AGAIN, notes::BEGINS_EMPTY, notes::BEGINS_DAMAGED, notes::DEFERS, notes::NOT_READY,
            ],
        }
    }

    handler local "On a local event" if [PROCESSES] {
        line wall_local "T = the time on its own wall clock" if [WALL] {
            rust: "process.rs#physical_us",
            paper: "Lamport 1978",
            also: [notes::ACTS],
            case reads of [observations::WALL_LOCAL] () {
                says: "{me} reads its wall clock, and stamps the event with {time}.",
            }
        }
        line lamport_local "L = L + 1" if [LAMPORT, DEFAULT_CLOCKS] {
            rust: "lamport.rs#ticked",
            paper: "Lamport 1978",
            also: [notes::ACTS],
            case counts of [decisions::LAMPORT_LOCAL] (before) {
                says: "{me} counts the event: L = {before} + 1 = {after}.",
                result: after = before + 1,
            }
        }
        line hybrid_time "l = max(l, wall clock)" if [HYBRID] {
            rust: "rules.rs#hybrid_time",
            paper: "Kulkarni et al. 2014, figure 5",
            broken "hybrid_without_physical": "leave l as it is",
            also: [notes::ACTS],
            case latest of [decisions::HYBRID_LOCAL] (before, wall) {
                says: "{me} has {before}, and its wall clock shows {wall}. So it moves to {after}.",
                result: after = hybrid_after(before, wall),
            }
        }
        line hybrid_count "c = c + 1 if l is unchanged, and otherwise c = 0" if [HYBRID] {
            rust: "hlc.rs#ticked",
            paper: "Kulkarni et al. 2014, figure 5",
            case same of [decisions::HYBRID_LOCAL] (before, after) {
                when: time_of(before) == time_of(after),
                says: "{me} keeps its time, so it raises the counter: {before} becomes {after}.",
                result: after = counted(after, &[before]),
            }
            case later of [decisions::HYBRID_LOCAL] (before, after) {
                says: "{me} has a later time, so it resets the counter: {before} becomes {after}.",
                result: after = counted(after, &[before]),
            }
        }
        line tree_local "raise the event tree E over its share, if it has one" if [TREE] {
            rust: "itc.rs#event process.rs#can",
            paper: "Almeida, Baquero, Fonte 2008, section 5.3.4",
            also: [notes::ACTS, notes::OWNS_NOTHING],
        }
        line vector_local "V[i] = V[i] + 1" if [VECTOR, DEFAULT_CLOCKS] {
            rust: "vector.rs#tick",
            paper: "Mattern 1989, section 5",
            also: [notes::ACTS],
            case whole of [decisions::VECTOR_LOCAL] (node, before) {
                says: "{node} raises its own entry: {before} becomes {after}.",
                result: after = raised(before, node),
            }
            case entry of [decisions::ENTRY_LOCAL] (before) {
                says: "{me} raises its own entry from {before} to {after}.",
                result: after = before + 1,
            }
        }
    }

    handler send "To send a message m" if [PROCESSES] {
        line wall_send "T = the time on its own wall clock" if [WALL] {
            rust: "process.rs#physical_us",
            paper: "Lamport 1978",
            also: [notes::SENDS],
            case reads of [observations::WALL_SEND] () {
                says: "{me} reads its wall clock, and stamps the send with {time}.",
            }
        }
        line lamport_send "L = L + 1" if [LAMPORT, DEFAULT_CLOCKS] {
            rust: "lamport.rs#ticked",
            paper: "Lamport 1978",
            also: [notes::SENDS],
            case counts of [decisions::LAMPORT_SEND] (before) {
                says: "{me} counts the send: L = {before} + 1 = {after}.",
                result: after = before + 1,
                detail: "The message carries that timestamp.",
            }
        }
        line hybrid_send "advance l and c as for a local event" if [HYBRID] {
            rust: "rules.rs#hybrid_time hlc.rs#ticked",
            paper: "Kulkarni et al. 2014, figure 5",
            broken "hybrid_without_physical": "leave l as it is, and advance only c",
            also: [notes::SENDS],
            case latest of [decisions::HYBRID_SEND] (before, wall) {
                says: "{me} has {before}, and its wall clock shows {wall}. So it moves to {after}.",
                result: after = hybrid_after(before, wall),
                detail: "The message carries that timestamp.",
            }
        }
        line tree_send "raise E over its share" if [TREE] {
            rust: "itc.rs#event",
            paper: "Almeida, Baquero, Fonte 2008, section 5.3.4",
            also: [notes::SENDS],
        }
        line vector_send "V[i] = V[i] + 1" if [VECTOR, DEFAULT_CLOCKS] {
            rust: "rules.rs#vector_of_send",
            paper: "Mattern 1989, section 5",
            broken "send_without_tick": "leave V as it is",
            also: [notes::SENDS],
            case whole of [decisions::VECTOR_SEND] (node, before) {
                says: "{node} raises its own entry: {before} becomes {after}.",
                result: after = raised(before, node),
                detail: "The message carries that vector.",
            }
            case entry of [decisions::ENTRY_SEND] (before) {
                says: "{me} raises its own entry from {before} to {after}.",
                result: after = before + 1,
                detail: "The message carries the whole vector.",
            }
        }
        line attach "attach the new timestamp to m" {
            rust: "process.rs#post",
            paper: "Lamport 1978",
            case attaches of [decisions::ATTACHES] () {
                says: "{me} attaches its new timestamp to the message for {to}.",
            }
        }
    }

    handler receive "On receiving a message m" if [PROCESSES] {
        line wall_receive "T = the time on its own wall clock, whatever m.T is" if [WALL] {
            rust: "process.rs#physical_us",
            paper: "Lamport 1978",
            decides: ["wall": observations::WALL_MESSAGE],
            also: [notes::RECEIVES],
            case behind of [observations::WALL_MESSAGE] (time, sent) {
                when: time < sent,
                says: "{me} stamps the receipt with {time}, although {from} stamped the send with {sent}.",
                detail: "It reads only its own clock.",
            }
            case ahead of [observations::WALL_MESSAGE] () {
                says: "{me} stamps the receipt with {time}, and {from} stamped the send with {sent}.",
                detail: "Each reads only its own clock.",
            }
            case reads of [observations::WALL_RECEIPT] () {
                says: "{me} reads its wall clock, and stamps the receipt with {time}.",
            }
        }
        line lamport_receive "L = max(L, m.L) + 1" if [LAMPORT, DEFAULT_CLOCKS] {
            rust: "rules.rs#lamport_of_receive lamport.rs#received",
            paper: "Lamport 1978",
            broken "lamport_ignores_message": "L = L + 1, whatever m.L is",
            also: [notes::RECEIVES],
            case counts of [decisions::LAMPORT_RECEIPT] (before, message) {
                says: "{me} counts the receipt: L = max({before}, {message}) + 1 = {after}.",
                result: after = before.max(message) + 1,
                detail: "Its clock showed {before}, and the message from {from} carries {message}.",
            }
        }
        line hybrid_limit "refuse m if m.l is too far ahead of the wall clock" if [HYBRID] {
            rust: "rules.rs#hybrid_accepts",
            paper: "Kulkarni et al. 2014, section 4.4",
            broken "hybrid_unbounded": "accept m, however far ahead m.l is",
            also: [notes::REFUSES_TIME],
            case lead of [decisions::CHECKS_LEAD] (lead, most, refuses) {
                asks: "is {lead} above the limit of {most}?", test: lead > most, answer: refuses,
                yes: "it refuses the message",
                no: "it accepts the message",
                detail: "That is the time from {from} minus its own wall clock.",
            }
        }
        line hybrid_receive "l = max(l, m.l, wall clock)" if [HYBRID] {
            rust: "rules.rs#hybrid_time",
            paper: "Kulkarni et al. 2014, figure 5",
            decides: ["wall.remedy": decisions::HYBRID_RECEIPT],
            broken "hybrid_without_physical": "l = max(l, m.l)",
            also: [notes::RECEIVES, notes::PULLED_AHEAD],
            case latest of [decisions::HYBRID_RECEIPT] (before, message, wall) {
                says: "{me} has {before}, the message has {message}, and its wall clock shows {wall}.",
                result: after = hybrid_after(before.max(message), wall),
                detail: "It takes the latest time, and moves to {after}.",
            }
        }
        line hybrid_receive_count "c = 1 + the highest c seen with this l, or else 0" if [HYBRID] {
            rust: "hlc.rs#received",
            paper: "Kulkarni et al. 2014, figure 5",
            case same of [decisions::HYBRID_RECEIPT] (before, message, after) {
                when: time_of(before.max(message)) == time_of(after),
                says: "{me} counts on from the higher one of {before} and {message}, and gets {after}.",
                result: after = counted(after, &[before, message]),
            }
            case later of [decisions::HYBRID_RECEIPT] (before, message, after) {
                says: "{me} has a later time than {before} and {message}, so it resets the counter: {after}.",
                result: after = counted(after, &[before, message]),
            }
        }
        line tree_receive "E = max(E, m.E) at each point, then raise it" if [TREE] {
            rust: "process.rs#merge itc.rs#event",
            paper: "Almeida, Baquero, Fonte 2008, section 5.3.3",
            also: [notes::RECEIVES],
        }
        line vector_receive "V = max(V, m.V) in each entry, then V[i] = V[i] + 1" if [VECTOR, DEFAULT_CLOCKS] {
            rust: "rules.rs#vector_of_receive vector.rs#merge",
            paper: "Mattern 1989, section 5",
            broken "receive_without_merge": "V[i] = V[i] + 1, whatever m.V is",
            broken "max_without_tick": "V = max(V, m.V) in each entry, and nothing more",
            also: [notes::RECEIVES],
            case whole of [decisions::VECTOR_RECEIPT] (node, before, message) {
                says: "{node} takes the maximum of {before} and {message}, and raises its own entry: {after}.",
                result: after = raised(merged(before, message), node),
            }
            case senders of [decisions::SENDERS_ENTRY] (before, message) {
                says: "{me} sets its entry for {from} to max({before}, {message}) = {after}.",
                result: after = before.max(message),
                detail: "It does the same for all entries, and then raises its own.",
            }
            case entry of [decisions::ENTRY_RECEIPT] (before, message) {
                says: "{me} sets its own entry to max({before}, {message}) + 1 = {after}.",
                result: after = before.max(message) + 1,
            }
        }
    }

    handler membership "To join or leave" if [TREE] {
        line fork "a newcomer gets a part of a member's share" {
            rust: "process.rs#share rules.rs#fork",
            paper: "Almeida, Baquero, Fonte 2008, section 5.3.2",
            broken "fork_keeps_all": "a newcomer gets a copy of a member's whole share",
            also: [notes::ASKS_TO_JOIN, notes::GIVES_SHARE, notes::JOINS, notes::HAS_SHARE, notes::IGNORES_SHARE],
            case splits of [decisions::FORKS] (before, given, kept) {
                asks: "do {given} for {to} and {kept} for itself add up to its {before}?", test: given + kept == before, answer: true,
                yes: "it hands out the share",
            }
        }
        line leave "a member that leaves hands its share to another" {
            rust: "process.rs#leave process.rs#take_over",
            paper: "Almeida, Baquero, Fonte 2008, section 5.3.3",
            also: [notes::LEAVES, notes::TAKES_OVER],
        }
    }

    handler compare "To compare two events a and b" if [PROCESSES] {
        line wall_order "if T(a) < T(b), assume that a came first" if [WALL] {
            rust: "process.rs#physical_us",
            paper: "Lamport 1978",
            case message of [observations::WALL_MESSAGE] (sent, time) {
                when: sent < time,
                says: "{from} sent at {sent}, and {me} receives at {time}. These timestamps are in the right order.",
            }
        }
        line wall_skew "with clock skew, an effect can precede its cause" if [WALL] {
            rust: "process.rs#physical_us",
            paper: "Lamport 1978",
            case message of [observations::WALL_MESSAGE] (sent, time) {
                when: time < sent,
                says: "{from} sent at {sent}, and {me} receives at {time}. By the clocks, the message arrives before it was sent.",
            }
        }
        line clock_condition "if a happened before b, then L(a) < L(b)" if [LAMPORT, DEFAULT_CLOCKS] {
            rust: "lamport.rs#received",
            paper: "Lamport 1978",
            case message of [observations::LAMPORT_ORDERS] () {
                says: "The send at {from} has {message}, and its receipt at {me} has {after}. The cause has the lower timestamp.",
            }
        }
        line no_converse "but L(a) < L(b) does not show that a came first" if [LAMPORT, DEFAULT_CLOCKS] {
            rust: "lamport.rs#ticked",
            paper: "Lamport 1978",
            decides: ["order": observations::LAMPORT_LOWER],
            case lower of [observations::LAMPORT_LOWER] () {
                says: "The event of {me} has {own}, and the last one of {other} has {theirs}. Yet {me} acted later.",
            }
        }
        line hybrid_order "order them by l, and then by c: a cause comes first" if [HYBRID] {
            rust: "hlc.rs#received",
            paper: "Kulkarni et al. 2014, figure 5",
            case message of [observations::HYBRID_ORDERS] (message, after) {
                asks: "is the send's {message} below the receipt's {after}?", test: message < after, answer: true,
                yes: "the cause comes first",
            }
        }
        line tree_before "a happened before b if E(a) is nowhere above E(b)" if [TREE] unless [VECTOR] {
            rust: "itc.rs#within rules.rs#verdict",
            paper: "Almeida, Baquero, Fonte 2008, section 5.3.1",
            case within of [observations::STAMP_BEFORE] () {
                says: "The tree of {other} is nowhere above that of {me}. So the last event of {other} happened before this one.",
            }
        }
        line vector_before "a happened before b if V(a) is nowhere above V(b)" if [VECTOR, DEFAULT_CLOCKS] {
            rust: "vector.rs#is_within rules.rs#verdict",
            paper: "Mattern 1989, section 5",
            case whole of [observations::VECTOR_BEFORE] (own, theirs) {
                asks: "is {other}'s {theirs} above its {own} in any entry?", test: exceeds(theirs, own), answer: false,
                no: "the last event of {other} happened before this one",
            }
            case large of [observations::STAMP_BEFORE] () {
                says: "The vector of {other} is nowhere above that of {me}. So the last event of {other} happened before this one.",
            }
        }
        line concurrent "if each is higher somewhere, a and b are concurrent" if [VECTOR, DEFAULT_CLOCKS, TREE] {
            rust: "rules.rs#verdict order.rs#of",
            paper: "Mattern 1989, section 5",
            decides: ["concurrent": observations::VECTORS_CROSS, "order.remedy": observations::VECTORS_CROSS],
            broken "concurrent_is_equal": "if each is higher somewhere, a and b are equal",
            case whole of [observations::VECTORS_CROSS] (own, theirs, is_concurrent) {
                asks: "are its {own} and {other}'s {theirs} each higher in some entry?",
                test: exceeds(own, theirs) && exceeds(theirs, own), answer: is_concurrent,
                yes: "the two events are concurrent",
                no: "the two events count as equal",
            }
            case large of [observations::STAMPS_CROSS] () {
                says: "The timestamps of {me} and {other} are each higher somewhere. So their last events are concurrent.",
            }
        }
    }

    handler broadcast "To broadcast, as process i" if [Is("broadcast", 1)] {
        line broadcast "deliver the message, and count it: D[i] = D[i] + 1" {
            rust: "broadcaster.rs#broadcast",
            paper: "Birman, Schiper, Stephenson 1991, section 5.1",
            also: [notes::BROADCASTS],
        }
        line send_to_all "send it to all, with the vector D of its deliveries" {
            rust: "broadcaster.rs#broadcast",
            paper: "Birman, Schiper, Stephenson 1991, section 5.1",
            also: [notes::BROADCASTS],
        }
    }

    handler arrival "On a message m from process j" if [Is("broadcast", 1)] {
        line hold_back "wait until m.D is above D only in entry j, and by 1" {
            rust: "causal.rs#is_next rules.rs#may_deliver",
            paper: "Birman, Schiper, Stephenson 1991, section 5.1",
            broken "deliver_on_arrival": "do not wait for earlier messages",
            broken "hold_back_always": "wait forever",
            also: [notes::HOLDS_BACK, notes::DELIVERS],
            case next of [decisions::CHECKS_CAUSES] (origin, message, delivered, delivers) {
                asks: "is {origin}'s {message} next after its {delivered}?", test: is_next(message, delivered, origin), answer: delivers,
                yes: "it delivers the message",
                no: "it holds the message back",
                detail: "Only the entry of {origin} may be higher, and only by 1.",
            }
        }
        line deliver "deliver m, and count it: D[j] = m.D[j]" {
            rust: "broadcaster.rs#take causal.rs#deliver",
            paper: "Birman, Schiper, Stephenson 1991, section 5.1",
            also: [notes::DELIVERS],
            case counts of [decisions::CHECKS_CAUSES] (delivers) {
                when: delivers != 0,
                says: "{me} delivers the message {message} from {origin}.",
                detail: "Until now, it had delivered {delivered}.",
            }
        }
    }

    handler gossip "At regular intervals" if [Is("broadcast", 1)] {
        line gossip "send a peer its matrix of who has which messages" {
            rust: "broadcaster.rs#gossip",
            paper: "Wuu, Bernstein 1984, section 3",
            case sends of [decisions::GOSSIPS] () {
                says: "{me} tells {to} which messages each process is known to have.",
            }
        }
    }

    handler matrix "On a peer's matrix, or a saved delivery" if [Is("broadcast", 1)] {
        line resend "resend the messages that the peer lacks" {
            rust: "broadcaster.rs#hear",
            paper: "Wuu, Bernstein 1984, section 3",
            also: [notes::SENDS_AGAIN],
            case nothing of [decisions::RESENDS_NOTHING] () {
                says: "{me} has no saved copy of a message that {to} lacks.",
            }
        }
        line drop_copy "drop a copy once all processes are known to have it" {
            rust: "broadcaster.rs#collect rules.rs#collectable",
            paper: "Wuu, Bernstein 1984, section 3",
            broken "collect_when_seen_here": "drop a copy once it has delivered the message itself",
            also: [notes::COLLECTS],
            case stable of [decisions::DROPS_COPY] (n, seen_by_all) {
                asks: "are all known to have message {n} of {origin}?", test: n <= seen_by_all, answer: true,
                yes: "it drops its copy",
                detail: "By its matrix, all have the messages up to number {seen_by_all}.",
            }
        }
    }

    handler read "Replica, on a read" if [Is("versions", 1)] {
        line read "return all values, with their dots as the context" {
            rust: "replica.rs#get rules.rs#dot_after_read",
            paper: "Preguiça et al. 2010, section 4",
            broken "tick_on_read": "give each value a new dot, and then return them all",
            also: [notes::READS],
            case dot of [decisions::RETURNS_DOT] (server, n, stored_server, stored_n) {
                asks: "is ({server}, {n}) the value's stored dot ({stored_server}, {stored_n})?",
                test: server == stored_server && n == stored_n, answer: true,
                yes: "it returns the value under that dot",
            }
        }
    }

    handler write "Replica, on a write with a context" if [Is("versions", 1)] {
        line replace "drop the values whose dots are in the context" {
            rust: "rules.rs#context_of_write dvv.rs#add",
            paper: "Preguiça et al. 2010, section 4",
            broken "plain_version_vector": "drop all values, whatever the context is",
            also: [notes::STORES],
            case seen of [decisions::CHECKS_CONTEXT] (n, read, drops) {
                asks: "has {client} read write {n} at {server}?", test: n <= read, answer: drops,
                yes: "it drops that value",
                no: "it keeps that value",
                detail: "The client's context has {read} {read|write|writes} from there.",
            }
        }
        line new_dot "store the value under its next dot, and tell all" {
            rust: "replica.rs#put replica.rs#next_dot",
            paper: "Preguiça et al. 2010, section 4",
            also: [notes::STORES],
            case stores of [decisions::TAKES_DOT] () {
                says: "{me} gives {key} = {value} the dot ({me}, {n}).",
                detail: "A dot names the replica, and counts its writes to this key.",
            }
        }
    }

    handler merge "Replica, on another replica's values" if [Is("versions", 1)] {
        line merge "add them, and drop those in another value's context" {
            rust: "replica.rs#merge dvv.rs#add",
            paper: "Preguiça et al. 2010, section 4",
            broken "concurrent_is_equal": "add a value only if its context has all stored ones",
            also: [notes::MERGES],
        }
    }

    handler conflict "Replica, if several values remain" if [Is("versions", 1)] {
        line siblings "they are concurrent: keep them all as siblings" {
            rust: "replica.rs#replaces rules.rs#verdict",
            paper: "Preguiça et al. 2010, section 4",
            broken "concurrent_is_equal": "take them for equal, and keep only the first",
            also: [notes::CONFLICT, notes::TOO_MANY_SIBLINGS],
        }
    }

    handler commit "On a request to commit" if [Is("truetime", 1)] {
        line interval "[earliest, latest] = wall clock ± its error bound" {
            rust: "truetime.rs#around",
            paper: "Corbett et al. 2012, section 3",
            case reads of [decisions::READS_INTERVAL] (wall, epsilon) {
                says: "{me} reads {wall} ± {epsilon}, so it takes the true time to be between {earliest} and {latest}.",
                result: latest = wall.saturating_add(epsilon),
            }
        }
        line timestamp "s = latest, and higher than any s before" {
            rust: "rules.rs#commit_timestamp",
            paper: "Corbett et al. 2012, section 4.1.2",
            broken "earliest_timestamp": "s = earliest, and higher than any s before",
            case latest of [decisions::STAMPS_COMMIT] (latest, last) {
                when: last < latest,
                says: "{me} takes the end of its interval, {latest}, as the timestamp: s = {stamp}.",
                result: stamp = latest,
            }
            case above of [decisions::STAMPS_COMMIT] (last) {
                says: "{me} has already given out {last}, so it takes the next timestamp: s = {stamp}.",
                result: stamp = last.saturating_add(1),
            }
        }
        line commit_wait "wait until earliest > s, and only then acknowledge" {
            rust: "truetime_server.rs#tell rules.rs#commit_wait_us",
            paper: "Corbett et al. 2012, section 4.1.2",
            broken "no_commit_wait": "acknowledge at once",
            also: [notes::WAITS, notes::COMMITS],
            case passed of [decisions::CHECKS_WAIT] (earliest, stamp, commits) {
                asks: "is its earliest time {earliest} after s = {stamp}?", test: earliest > stamp, answer: commits,
                yes: "it acknowledges the commit",
                no: "it waits",
                detail: "The timestamp must certainly be in the past.",
            }
        }
    }

    handler poll "Time client, at regular intervals" if [Is("sync", 1)] {
        line ask_time "note the time on its own clock, and ask the server" {
            rust: "time_node.rs#ask",
            paper: "Cristian 1989, section 3",
            also: [notes::ASKS_TIME],
        }
    }

    handler time_request "Time server, on a request" if [Is("sync", 1)] {
        line tell_time "reply with the time T on its wall clock" {
            rust: "time_node.rs#handle",
            paper: "Cristian 1989, section 3",
            case replies of [decisions::TELLS_TIME] () {
                says: "{me} tells {to} that its wall clock shows {time}.",
            }
        }
    }

    handler time_reply "Time client, on the reply" if [Is("sync", 1)] {
        line estimate "estimate the time as T + round trip / 2" {
            rust: "sync.rs#of",
            paper: "Cristian 1989, section 3",
            also: [notes::SETS_OFFSET],
            case half of [decisions::ESTIMATES] (time, trip) {
                says: "{me} estimates the time as {time} + {trip} / 2 = {estimate}.",
                result: estimate = time.saturating_add(trip / 2),
                detail: "That assumes that both directions took equally long.",
            }
        }
        line best_sample "use the recent sample with the shortest round trip" {
            rust: "sync.rs#best",
            paper: "Mills, RFC 5905, section 10",
            also: [notes::KEEPS_OFFSET],
            case longer of [decisions::COMPARES_TRIPS] (trip, best, keeps_earlier) {
                asks: "was a recent round trip shorter than {trip}?", test: trip > best, answer: keeps_earlier,
                yes: "it uses an earlier sample",
                no: "it uses the new sample",
                detail: "The shortest one is now {best}.",
            }
        }
        line error_bound "error bound = round trip / 2 + drift since then" {
            rust: "rules.rs#offset_error_us sync.rs#error_us",
            paper: "Cristian 1989, section 3",
            broken "bound_ignores_round_trip": "error bound = drift since then",
            case half of [decisions::BOUNDS_ERROR] (trip) {
                says: "{me} can be off by {trip} / 2 = {error}, plus the drift.",
                result: error = trip - trip / 2,
                detail: "It cannot tell which direction took longer.",
            }
        }
    }

    rare size "After a receipt" if [VECTOR, DEFAULT_CLOCKS] {
        line keep_entries "keep every entry of V" {
            rust: "rules.rs#kept_entries",
            paper: "Charron-Bost 1991",
            broken "prune_oldest": "over a limit, drop the lowest entries of others",
            case whole of [decisions::KEEPS_VECTOR] (whole) {
                says: "{me} drops no entry of {whole}, and keeps {kept}.",
                result: kept = whole,
            }
            case count of [decisions::KEEPS_ENTRIES] (whole) {
                says: "{me} keeps {kept} of its {whole} entries.",
                result: kept = whole,
            }
        }
    }

    rare disk "Any server with a disk" unless [Is("truetime", 1), Is("sync", 1)] {
        line load "read it at a start; stop if it cannot be trusted" {
            rust: "process.rs#starts_on broadcaster.rs#spoken replica.rs#start",
            paper: "",
            also: [notes::CANNOT_WRITE, notes::DISK_CORRUPT, notes::KEEPS_SILENT],
            case reads of [decisions::LOADS] () {
                says: "{me} finds {records} {records|record|records} on its disk.",
            }
        }
    }

    rare command "Process, on a command" if [PROCESSES] {
        line command "carry it out, unless it is invalid" {
            rust: "process.rs#act",
            paper: "",
            also: [notes::NO_SUCH_PROCESS],
            case gets of [decisions::GETS_COMMAND] () {
                says: "{me} gets a command from {client}.",
            }
        }
    }

    rare client "Client" {
        line request "send each request once, and wait until its deadline" {
            rust: "client.rs#ask client.rs#give_up",
            paper: "",
            also: [notes::CLIENT_ASKS, notes::CLIENT_QUEUES, notes::CLIENT_QUEUE_FULL, notes::CLIENT_DONE, notes::CLIENT_GIVES_UP],
        }
    }
}
