/** Breaches of the rules of Raft's four stages, as edits of the solutions in tests/support/solutions/raft/. They are model-labelled. */

/**
 * @typedef {(string | RegExp)[][]} Edits
 * @typedef {object} Bug
 * @property {string} test the stage's test that exposes it
 * @property {RegExp} fails matches the violated property, followed by the reason
 * @property {Edits} [calls]
 * @property {Edits} [ticks]
 * @property {Edits} [queue]
 */

/** An edit of the design "calls": a leader that steps down answers each open cas with an error. */
const failsOpenCas = (code) => [
  "function observe(seen) {",
  `$& if (seen > term) waiting.forEach((it, n) => log[n - 1]?.type === "cas" && it.resolve({ type: "error", code: ${code} }));`,
];

/** An edit of the design "ticks": a message does not wait for the disk if the log was once saved with that length. */
function skipsSavedIndexes(type) {
  return [
    "await saving;",
    `const { length } = state.log; if (type !== "${type}" || !(length <= node.most)) await saving; node.most = Math.max(node.most ?? 0, length);`,
  ];
}

/** @type {Record<string, Record<string, Bug>>} */
export const BUGS = {
  election: {
    "it counts old votes": {
      test: "Late votes",
      fails: /elected-by-majority.* rule 5 of stage 1/,
      calls: [['role !== "candidate" || term !== request.term', 'role !== "candidate"']],
      ticks: [["if (body.term === state.currentTerm)", 'if (body.term === state.currentTerm || type === "granted")']],
    },
    "a heartbeat clears the vote": {
      test: "No faults",
      fails: /monotonic-term.* rule 2 of stage 1/,
      calls: [['  role = "follower";', '  [role, vote] = ["follower", null];']],
      ticks: [['= ["follower", src];', '= ["follower", src]; change({ votedFor: null });']],
    },
    "a candidate clears its vote when it gives up": {
      test: "Rival candidates",
      fails: /monotonic-term.* rule 2 of stage 1/,
      calls: [['  role = "follower";', '  if (role === "candidate") [role, vote] = ["follower", null];']],
      ticks: [['[role, leader] = ["follower", src];', 'if (role === "candidate") change({ votedFor: null }); $&']],
    },
    "it counts a vote twice": {
      test: "Duplicates in a minority",
      fails: /elected-by-majority.* rule 5 of stage 1/,
      ticks: [[" || votes.includes(src)", ""]],
    },
    "it votes twice": {
      test: "Rival candidates",
      fails: /monotonic-term.* rule 4 of stage 1/,
      calls: [[" && (vote ?? src) === src", ""]],
      ticks: [[" || (state.votedFor !== null && state.votedFor !== src)", ""]],
    },
    "heartbeats do not restart the timer": {
      test: "No faults",
      fails: /leader-stays.* rule 6 of stage 1/,
      calls: [[/(role = "follower";\s+)resetTimer\(\);/, "$1"]],
      ticks: [[/(\["follower", src\];\s+)postpone\(\);/, "$1"]],
    },
    "it shows no vote": {
      test: "No faults",
      fails: /elected-by-majority.* rule 5 of stage 1/,
      calls: [["role, term, vote, commit", "role, term, commit"]],
    },
    "it shows its role as a number": {
      test: "No faults",
      fails: /raft-state/,
      calls: [["({ role, term", "({ role: role.length, term"]],
    },
    "it shows its vote as a flag": {
      test: "No faults",
      fails: /raft-state/,
      calls: [["term, vote, commit", "term, vote: vote !== null, commit"]],
    },
    "a heartbeat has no term": {
      test: "Heartbeats of an old leader",
      fails: /raft-rules.* rule 2 of stage 1/,
      calls: [['type: "append", term,', 'type: "append",']],
    },
    "a vote request has no term": {
      test: "No faults",
      fails: /leader-elected.* rules 3 and 4 of stage 1/,
      calls: [['type: "vote", term,', 'type: "vote",']],
    },
    "a voter does not take a higher term": {
      test: "No faults",
      fails: /leader-elected.* rules 3 and 4 of stage 1/,
      calls: [["observe(body.term);", ""]],
    },
    "a higher term does not clear the vote": {
      test: "The leader is cut off",
      fails: /raft-rules.* rules 2 and 4 of stage 1/,
      calls: [["[seen, null,", "[seen, vote,"]],
    },
    "a higher term does not depose a leader": {
      test: "The leader is cut off",
      fails: /elected-by-majority.* rule 2 of stage 1/,
      calls: [
        ['null, "follower"]', "null, role]"],
        ['  role = "follower";', '  if (role !== "leader") role = "follower";'],
      ],
    },
    "it takes a lower term": {
      test: "Heartbeats of an old leader",
      fails: /monotonic-term.* rule 2 of stage 1/,
      calls: [["seen > term", "seen !== term"]],
    },
    "it accepts the heartbeat of a lower term": {
      test: "Heartbeats of an old leader",
      fails: /raft-rules.* rule 2 of stage 1/,
      calls: [[/if \(body.term < term\) .*/, ""]],
    },
    "it grants a request of a lower term": {
      test: "A request from an earlier term",
      fails: /raft-rules.* rules 2 and 4 of stage 1/,
      calls: [["body.term === term && ", ""]],
    },
    "a candidate never tries again": {
      test: "All first elections fail",
      fails: /leader-elected.* starts no new election.* rule 3 of stage 1/,
      calls: [['if (role === "leader") return;', 'if (role !== "follower") return;']],
    },
    "a leader times out": {
      test: "No faults",
      fails: /leader-stays.* rule 3 of stage 1/,
      calls: [['if (role === "leader") return;', ""]],
    },
    "a candidate tries again in the same term": {
      test: "All first elections fail",
      fails: /leader-elected.* rule 3 of stage 1/,
      calls: [["[term + 1,", '[role === "candidate" ? term : term + 1,']],
    },
    "a candidate does not vote for itself": {
      test: "Rival candidates",
      fails: /raft-rules.* rule 3 of stage 1/,
      calls: [['node.id, "candidate"', 'null, "candidate"']],
    },
    "a candidate asks one server after another": {
      test: "Three of five servers",
      fails: /leader-elected.* rules 3 and 4 of stage 1/,
      calls: [
        ["let votes = 1;", "$& let turn = Promise.resolve();"],
        ["await node.call(peer, request)", "await (turn = turn.then(() => node.call(peer, request)))"],
      ],
    },
    "its timeout is fixed": {
      test: "No faults",
      fails: /raft-rules.* waits the same 300.ms.* rule 3 of stage 1/,
      calls: [["Math.random() * 300", "0"]],
    },
    "it draws its timeout only once": {
      test: "All first elections fail",
      fails: /raft-rules.* waits the same .* rule 3 of stage 1/,
      calls: [["Math.random() * 300", "(node.drawn ??= Math.random()) * 300"]],
      ticks: [["Math.random() * 500", "(node.drawn ??= Math.random()) * 500"]],
    },
    "its timeout is too long": {
      test: "No faults",
      fails: /leader-elected.* rule 3 of stage 1/,
      calls: [["campaign, 300", "campaign, 3000"]],
    },
    "a vote does not restart the timer": {
      test: "Rival candidates",
      fails: /raft-rules.* rule 4 of stage 1/,
      calls: [[/(vote = src;\s+)resetTimer\(\);/, "$1"]],
    },
    "half of the votes suffice": {
      test: "Two of four servers",
      fails: /elected-by-majority.* rule 5 of stage 1/,
      calls: [["++votes >= majority", "++votes >= node.ids.length / 2"]],
    },
    "a candidate does not count its own vote": {
      test: "Three of five servers",
      fails: /leader-elected.* rule 5 of stage 1/,
      calls: [["votes = 1", "votes = 0"]],
    },
    "a candidate waits for all replies": {
      test: "Three of five servers",
      fails: /leader-elected.* got 3 of 5 votes.* rule 5 of stage 1/,
      calls: [
        ["let votes = 1;", "$& const calls = node.peers.map((peer) => node.call(peer, request)); await Promise.all(calls);"],
        ["await node.call(peer, request)", "await calls.pop()"],
      ],
    },
    "it counts refusals": {
      test: "Rival candidates",
      fails: /elected-by-majority.* rule 5 of stage 1/,
      calls: [["reply.granted && ", ""]],
    },
    "heartbeats are too rare": {
      test: "No faults",
      fails: /leader-stays.* rule 6 of stage 1/,
      calls: [["(replicate), 100", "(replicate), 450"]],
    },
    "one server gets no heartbeats": {
      test: "No faults",
      fails: /leader-stays.* rule 6 of stage 1/,
      calls: [["() => node.peers.forEach", "() => node.peers.slice(1).forEach"]],
    },
    "a heartbeat does not end a candidacy": {
      test: "Rival candidates",
      fails: /raft-rules.* rule 6 of stage 1/,
      calls: [['  role = "follower";', ""]],
    },
  },
  log: {
    "it has no up-to-date check": {
      test: "A voter has an uncommitted entry",
      fails: /raft-rules.* rule 9 of stage 2/,
      calls: [[" || !isUpToDate(body)", ""]],
      ticks: [["lead < 0 || ", ""]],
    },
    "it compares only lengths": {
      test: "An old leader returns with a longer log",
      fails: /raft-rules.* rule 9 of stage 2/,
      calls: [[/if \(theirs.lastTerm .*/, ""]],
      ticks: [["lastLogTerm - termOf(state.log.length) || ", ""]],
    },
    "it compares only terms": {
      test: "A voter has an uncommitted entry",
      fails: /raft-rules.* rule 9 of stage 2/,
      calls: [["theirs.lastIndex >= ours.lastIndex", "true"]],
      ticks: [[" || lastLogIndex - state.log.length", ""]],
    },
    "it refuses a lower term or a shorter log": {
      test: "An old leader returns with a longer log",
      fails: /leader-elected.* did not vote for.* rule 9 of stage 2/,
      calls: [["theirs.lastTerm !== ours.lastTerm", "theirs.lastTerm < ours.lastTerm"]],
      ticks: [["lead < 0", "lead < 0 || lastLogIndex < state.log.length"]],
    },
    "it commits old terms": {
      test: "An old entry reaches a majority",
      fails: /electable-complete.* rule 7 of stage 2/,
      calls: [[" && termAt(index) === term", ""]],
      ticks: [[" && termOf(last) === state.currentTerm", ""]],
    },
    "heartbeats skip the log check": {
      test: "An old leader returns with a longer log",
      fails: /state-machine-safety.* rules 3 and 5 of stage 2/,
      calls: [
        ["if (termAt(body.prevIndex)", "if (body.entries.length > 0 && termAt(body.prevIndex)"],
        ["body.commit, index", "body.commit, index, log.length"],
      ],
    },
    "it checks only that the previous index exists": {
      test: "An old leader returns with a longer log",
      fails: /(state-machine-safety|log-matching).* (rules 3 and 5 of stage 2|rules 3 and 4 of stage 2)/,
      calls: [["termAt(body.prevIndex) !== body.prevTerm", "body.prevIndex > log.length"]],
      ticks: [["termOf(prev) !== prevTerm", "prev > state.log.length"]],
    },
    "it always truncates": {
      test: "A late message",
      fails: /committed-kept.* rule 4 of stage 2/,
      calls: [["let index = body.prevIndex;", "$& log = log.slice(0, index);"]],
      ticks: [[/const known = .*/, "const known = 0;"]],
    },
    // A call with the default timeout drops such replies, and a leader's no-op entry prevents the test's course of events.
    "it accepts replies from an earlier term": {
      test: "A reply from an earlier term",
      fails: /leader-completeness.* rules 6 and 7 of stage 2/,
      calls: [
        [/(commit };\s+const reply = await node.call\(peer, request)/, "$1, 5000"],
        ['role !== "leader" || term !== request.term', 'role !== "leader"'],
      ],
    },
    "it commits at the first follower's reply": {
      test: "Two of five servers",
      fails: /electable-complete.* rules 6 and 7 of stage 2/,
      calls: [["copies >= majority", "copies >= 2"]],
      ticks: [["isMajority(copies) && ", ""]],
    },
    "it counts replies instead of followers": {
      test: "Two of five servers",
      fails: /electable-complete.* rules 6 and 7 of stage 2/,
      calls: [[/const copies = .*/, "const copies = (match[index] = (match[index] ?? 0) + 1);"]],
    },
    "it takes its own length as the match": {
      test: "Writes in quick succession",
      fails: /electable-complete.* rules 6 and 7 of stage 2/,
      calls: [["stored(peer, prevIndex + entries.length)", "stored(peer, log.length)"]],
      ticks: [['on("accepted", ({ last }, src) => {', "$& last = state.log.length;"]],
    },
    "the log begins with a placeholder": {
      test: "No faults",
      fails: /raft-state/,
      calls: [["log = []", "log = [{ term: 0 }]"]],
    },
    "an entry has no term": {
      test: "No faults",
      fails: /raft-state/,
      calls: [["{ term, ...command", "{ ...command"]],
    },
    "a leader appends only the first write": {
      test: "No faults",
      fails: /log-progress.* does not append.* rule 2 of stage 2/,
      calls: [['if (role !== "leader") return {', 'if (role !== "leader" || log.length > 0) return {']],
    },
    "a leader overwrites an open write": {
      test: "Writes in quick succession",
      fails: /leader-append-only.* rule 2 of stage 2/,
      calls: [["const index = log.push", "log.length = commit; $&"]],
    },
    "an entry differs between servers": {
      test: "No faults",
      fails: /log-matching.* rules 1 and 4 of stage 2/,
      calls: [["index - 1), entry]", "index - 1), { ...entry, at: node.id }]"]],
    },
    "a new leader deletes uncommitted entries": {
      test: "An old entry reaches a majority",
      fails: /raft-rules.* rule 2 of stage 2/,
      calls: [["function lead() {", "$& log = log.slice(0, commit);"]],
    },
    "a new leader gives old entries its term": {
      test: "An old entry reaches a majority",
      fails: /raft-rules.* rule 2 of stage 2/,
      calls: [["function lead() {", "$& log = log.map((entry, n) => (n < commit ? entry : { ...entry, term }));"]],
    },
    "match survives an election": {
      test: "A leader is elected again",
      fails: /electable-complete.* rules 6 and 7 of stage 2/,
      calls: [
        ['"leader", {}, {}', '"leader", {}, match ?? {}'],
        ["[log.length + 1, 0]", "[log.length + 1, match[id] ?? 0]"],
      ],
      ticks: [["[peer, 0]", "[peer, matchIndex?.[peer] ?? 0]"]],
    },
    "match starts at the end of the log": {
      test: "A follower misses many entries",
      fails: /log-progress.* rules 3 and 6 of stage 2/,
      calls: [["[log.length + 1, 0]", "[log.length + 1, log.length]"]],
    },
    "heartbeats have no entries": {
      test: "A follower misses many entries",
      fails: /log-progress.* does not get entry/,
      calls: [
        ["log.slice(prevIndex)", "isHeartbeat === true ? [] : $&"],
        ["function replicate(peer", "$&, isHeartbeat"],
        ["(replicate), 100", "((peer) => replicate(peer, true)), 100"],
      ],
    },
    "a follower never commits": {
      test: "No faults",
      fails: /log-progress.* rules 3 and 5 of stage 2/,
      calls: [["commitTo(Math.min(body.commit, index));", ""]],
    },
    "a success does not raise next": {
      test: "No faults",
      fails: /log-progress.* does not get entry.* rules 3 and 6 of stage 2/,
      ticks: [["[last, last + 1]", "[last, nextIndex[src]]"]],
    },
    "a commit leaves out the earlier entries": {
      test: "An old entry reaches a majority",
      fails: /log-progress.* rules 6 and 7 of stage 2/,
      calls: [["termAt(index) === term", "termAt(commit + 1) === term"]],
    },
    "heartbeats have no commit index": {
      test: "No faults",
      fails: /log-progress.* rules 3 and 5 of stage 2/,
      calls: [["entries, commit }", "entries, commit: entries.length > 0 ? commit : 0 }"]],
    },
    "index 0 does not match": {
      test: "No faults",
      fails: /log-progress.* rules 3 and 6 of stage 2/,
      calls: [["termAt(body.prevIndex) !==", "log[body.prevIndex - 1]?.term !=="]],
    },
    "a follower never deletes": {
      test: "An old leader returns with a longer log",
      fails: /state-machine-safety.* rules 3 and 5 of stage 2/,
      calls: [["termAt(++index) !== entry.term", "++index > log.length"]],
    },
    "a follower keeps the entries after a conflict": {
      test: "An old leader returns with a longer log",
      fails: /log-matching.* rule 4 of stage 2/,
      calls: [["log = [...log.slice(0, index - 1), entry]", "log[index - 1] = entry"]],
    },
    "a follower appends entries that it has": {
      test: "Writes in quick succession",
      fails: /log-matching.* rules 1 and 4 of stage 2/,
      calls: [[/if \(termAt\(\+\+index\).*/, "index = log.push(entry);"]],
    },
    "a follower commits its whole log": {
      test: "Two of five servers",
      fails: /electable-complete.* rules 3 and 5 of stage 2/,
      calls: [["Math.min(body.commit, index)", "index"]],
    },
    "a follower commits before it checks its log": {
      test: "An old leader returns with a longer log",
      fails: /state-machine-safety.* rules 3 and 5 of stage 2/,
      calls: [["if (termAt(body.prevIndex)", "commitTo(Math.min(body.commit, log.length)); $&"]],
    },
    "a follower commits beyond the message": {
      test: "A third leader replaces an open write",
      fails: /state-machine-safety.* rules 3 and 5 of stage 2/,
      ticks: [["body.commitIndex, prev + entries.length", "body.commitIndex, state.log.length"]],
    },
    "a follower reports the length of its log": {
      test: "A heartbeat meets old entries",
      fails: /electable-complete.* rules 6 and 7 of stage 2/,
      calls: [
        ["ok: true }", "ok: true, length: log.length }"],
        ["prevIndex + entries.length", "Math.min(reply.length, log.length)"],
      ],
    },
    "it adds the number of entries to match": {
      test: "Writes in quick succession",
      fails: /electable-complete.* rules 6 and 7 of stage 2/,
      calls: [["prevIndex + entries.length", "Math.min(match[peer] + entries.length, log.length)"]],
    },
    "a refusal does not lower next": {
      test: "A follower misses many entries",
      fails: /log-progress.* does not get entry.* rules 3 and 6 of stage 2/,
      calls: [["if (prevIndex !== next[peer] - 1) return;", "return;"]],
    },
    "a leader does not count itself": {
      test: "An old leader returns with a longer log",
      fails: /log-progress.* on 2 of 3 servers.* rules 6 and 7 of stage 2/,
      calls: [["node.ids.filter", "node.peers.filter"]],
    },
    "it sorts indexes as texts": {
      test: "A follower misses many entries",
      fails: /electable-complete.* rules 6 and 7 of stage 2/,
      calls: [[/const copies = .*/, "const copies = majority; index = Object.values(match).sort()[node.ids.length - majority];"]],
    },
    "a leader acknowledges at once": {
      test: "No faults",
      fails: /commit-before-reply.* rule 8 of stage 2/,
      calls: [["return result;", "return {};"]],
    },
    "a leader never acknowledges": {
      test: "No faults",
      fails: /log-progress.* has committed.* rule 8 of stage 2/,
      calls: [["waiting.get(commit)", "waiting.get(commit + 9)"]],
    },
    "a leader acknowledges a replaced entry": {
      test: "A third leader replaces an open write",
      fails: /commit-before-reply.* rule 8 of stage 2/,
      calls: [["if (request?.term === entry.term) request.resolve", "request?.resolve"]],
    },
    "a candidate sends its own term as the last": {
      test: "A voter has an uncommitted entry",
      fails: /raft-rules.* rule 9 of stage 2/,
      calls: [["...logEnd() }", "...logEnd(), lastTerm: term }"]],
    },
    "a voter compares with its commit index": {
      test: "A voter has an uncommitted entry",
      fails: /raft-rules.* rule 9 of stage 2/,
      calls: [[">= ours.lastIndex", ">= commit"]],
      queue: [["body.lastIndex - state.log.length", "body.lastIndex - state.commit"]],
    },
    "a deposed leader has no timer": {
      test: "Only the old leader can win",
      fails: /leader-elected.* rule 3 of stage 1/,
      calls: [[/(resetTimer\(\);)\s+(if \(role === "leader"\) return;)/, "$2 $1"]],
    },
    "a batch ends at a fixed index": {
      test: "A long log",
      fails: /log-progress.* does not get entry.* rules 3 and 6 of stage 2/,
      calls: [["log.slice(prevIndex)", "log.slice(prevIndex, 100)"]],
      ticks: [
        ["prev + BATCH", "64"],
        ["if (last < state.log.length) sendEntries(src);", ""],
      ],
    },
    "the reply to a batch counts for the whole log": {
      test: "A long log",
      fails: /electable-complete.* rules 6 and 7 of stage 2/,
      calls: [
        ["log.slice(prevIndex)", "log.slice(prevIndex, prevIndex + 100), last = log.length"],
        ["prevIndex + entries.length", "last"],
      ],
      queue: [["log.slice(prev)", "log.slice(prev, prev + 50)"]],
    },
    "a follower commits its own entries beyond a batch": {
      test: "A long log",
      fails: /state-machine-safety.* rules 3 and 5 of stage 2/,
      calls: [
        ["log.slice(prevIndex)", "log.slice(prevIndex, prevIndex + 64)"],
        ["length: log.length", "length: 0"],
        ["body.commit, index", "body.commit, log.length"],
      ],
      queue: [
        ["const { term, log, commit } = state;", "const { term, commit } = state, log = state.log.slice(0, follower.next + 31);"],
        ["commit, prev + entries.length", "commit, log.length"],
      ],
    },
    "a leader checks the term of its last entry": {
      test: "An old entry reaches a majority before a new one",
      fails: /electable-complete.* rule 7 of stage 2/,
      calls: [["termAt(index) === term", "termAt(log.length) === term"]],
      ticks: [
        ["termOf(last) ===", "termOf(state.log.length) ==="],
        ["propose(null)", "broadcast()"],
      ],
      queue: [
        ["termAt(commit) === term", "termAt(state.log.length) === term"],
        ["return append([]);", ""],
      ],
    },
  },
  persistence: {
    "the vote is not saved": {
      test: "All restart",
      fails: /monotonic-term.* rules 2 and 4 of stage 3/,
      calls: [["node.save({ term, vote, log })", "node.save({ term, log })"]],
      ticks: [["node.save(state)", "node.save({ ...state, votedFor: null })"]],
    },
    "the log is not saved": {
      test: "All restart",
      fails: /(raft-rules|electable-complete).* rules 2 and 5 of stage 3/,
      calls: [["node.save({ term, vote, log })", "node.save({ term, vote })"]],
      ticks: [["node.save(state)", "node.save({ ...state, log: [] })"]],
    },
    "it acknowledges before saving": {
      test: "A follower with a slow disk restarts",
      fails: /electable-complete.* rules 2 and 5 of stage 3/,
      calls: [["> 0) await save()", "> 0) save()"]],
      ticks: [["await saving;", 'if (type !== "accepted") await saving;']],
    },
    "it acknowledges a repeated message before saving": {
      test: "A follower with a slow disk restarts",
      fails: /electable-complete.* rules 2 and 5 of stage 3/,
      calls: [
        ["let index = body.prevIndex;", "$& const before = log;"],
        ["body.entries.length > 0", "log !== before"],
      ],
      ticks: [["await saving;", "const own = saving; saving = null; await own;"]],
    },
    "the term is not saved": {
      test: "All restart",
      fails: /monotonic-term.* rules 2 and 4 of stage 3/,
      calls: [["save({ term, vote, log })", "save({ vote, log })"]],
    },
    "a leader restarts as leader": {
      test: "All restart",
      fails: /raft-rules.* rule 2 of stage 3/,
      calls: [
        ["vote, log })", "vote, log, role })"],
        [/$/, 'if (node.saved?.role === "leader") lead();'],
      ],
    },
    "a restart commits the whole log": {
      test: "A restart with an uncommitted entry",
      fails: /electable-complete.* rule 2 of stage 3/,
      calls: [[/$/, "commitTo(log.length);"]],
    },
    "a voter notes its vote after the save": {
      test: "Five servers with slow disks",
      fails: /monotonic-term.* rule 4 of stage 1/,
      calls: [[/vote = src;(\s+resetTimer\(\);)\s+await save\(\);/, "$1 await node.save({ term, vote: src, log }); vote = src;"]],
    },
    "a candidate asks before saving": {
      test: "A candidate with a slow disk restarts",
      fails: /monotonic-term.* rules 2 and 4 of stage 3/,
      calls: [[/await (save\(\);\s+let votes)/, "$1"]],
    },
    "a voter replies before saving": {
      test: "Voters restart",
      fails: /monotonic-term.* rules 2 and 4 of stage 3/,
      calls: [[/await (save\(\);\s+return { term, granted)/, "$1"]],
    },
    "a voter saves only a new term": {
      test: "A vote in a known term",
      fails: /monotonic-term.* rules 2 and 4 of stage 3/,
      calls: [
        ["observe(body.term);", "const isNew = body.term > term; $&"],
        [/await save\(\);\s+return { term, granted/, "if (isNew) $&"],
      ],
    },
    "a voter repeats its vote before saving": {
      test: "A voter with a slow disk is asked twice",
      fails: /monotonic-term.* rules 2 and 4 of stage 3/,
      calls: [["vote = src;", "if (vote === src) return { term, granted: true }; $&"]],
    },
    "a follower saves only a new length": {
      test: "A restart after a conflict",
      fails: /raft-rules.* rules 2 and 5 of stage 3/,
      calls: [
        ["let timer;", "$& let length = log.length;"],
        ["if (body.entries.length > 0) await save();", "const now = log.length; if (now !== length) await save(); length = now;"],
      ],
    },
    "a follower saves only a longer log": {
      test: "A restart after a shortened log",
      fails: /raft-rules.* rules 2 and 5 of stage 3/,
      calls: [
        ["let timer;", "$& let length = log.length;"],
        [
          "if (body.entries.length > 0) await save();",
          "const now = log.length; if (now >= length && body.entries.length > 0) await save();",
        ],
        ["const index = log.push(entry);", "$& length = index;"],
      ],
    },
    "a late vote makes a leader begin again": {
      test: "A vote arrives after the election",
      fails: /electable-complete.* rules 2 and 6 of stage 3/,
      calls: [['role !== "candidate" || ', ""]],
    },
    "a leader counts its copy before saving": {
      test: "A leader with a slow disk restarts",
      fails: /electable-complete.* rules 2 and 6 of stage 3/,
      calls: [[/await (save\(\);\s+if \(term === entry)/, "$1"]],
    },
    "a reply has the term from after its save": {
      test: "A save outlasts two elections",
      fails: /electable-complete.* rules 6 and 7 of stage 2/,
      calls: [
        [/(commit };\s+const reply = await node.call\(peer, request)/, "$1, 5000"],
        ['"leader" || term !== request.term', '"leader" || term !== reply.term'],
      ],
      ticks: [["node.send(dest, body)", 'node.send(dest, type === "accepted" ? { ...body, term: state.currentTerm } : body)']],
    },
    "a leader's own match survives an election": {
      test: "A leader with a slow disk is elected again",
      fails: /electable-complete.* rules 2 and 6 of stage 3/,
      calls: [
        ["function lead() {", "$& const own = match?.[node.id] ?? 0;"],
        ["match[node.id] = log.length", "match[node.id] = own"],
      ],
      ticks: [skipsSavedIndexes("append_entries")],
    },
    "a follower takes a replaced index as saved": {
      test: "An old leader follows with a slow disk",
      fails: /electable-complete.* rules 2 and 5 of stage 3/,
      calls: [
        [
          "node.save({ term, vote, log })",
          "{ const { length } = log; return $&.then(() => { node.most = Math.max(node.most ?? 0, length); }); }",
        ],
        ["> 0) await save();", "> 0) if (index <= node.most) save(); else await save();"],
      ],
      ticks: [skipsSavedIndexes("accepted")],
    },
  },
  store: {
    "the leader reads locally": {
      test: "An old leader gets requests",
      fails: /linearizable.* returned x = 101, but x = 111.* rule 3 of stage 4/,
      calls: [["const entry = { term, ...command", 'if (command.type === "read") return apply(command); $&']],
      ticks: [["const command = { ...request", 'if (role === "leader" && request.type === "read") return execute(request); $&']],
    },
    "it applies duplicates": {
      test: "Duplicated requests",
      fails: /linearizable.* twice.* rule 4 of stage 4/,
      calls: [["if (!results.has(entry.id)) ", ""]],
      ticks: [[" || applied.has(command.id)", ""]],
    },
    "it remembers only a client's highest id": {
      test: "Duplicated requests",
      fails: /linearizable.* rules 1 and 5 of stage 4/,
      calls: [
        [
          /if \(!results.has.*/,
          ' const [client, n] = entry.id.split("-"); const isOld = entry.type === "write" && +n <= results.get(client); results.set(entry.id, isOld ? {} : apply(entry)); if (!isOld) results.set(client, +n);',
        ],
      ],
    },
    "it replies by index alone": {
      test: "An old leader gets requests",
      fails: /linearizable.* rules 1 and 5 of stage 4/,
      calls: [["if (request?.term === entry.term) request.resolve", "request?.resolve"]],
      ticks: [
        ["clients.set(command.id,", 'clients.set(role === "leader" ? state.log.length : command.id,'],
        ["clients.get(command.id)", "(clients.get(lastApplied) ?? clients.get(command.id))"],
      ],
    },
    "it refuses open requests when it steps down": {
      test: "A leader steps down with an open write",
      fails: /refusals-hold.* refused x = 101, but it was committed.* rule 6 of stage 4/,
      calls: [
        ["function observe(seen) {", '$& if (seen > term) waiting.forEach((it) => it.resolve({ type: "error", code: 11 }));'],
      ],
      ticks: [['if (role === "leader") postpone();', '$& clients.forEach((resolve) => resolve({ type: "error", code: 11 }));']],
    },
    "it refuses an open cas when it steps down": {
      test: "A leader steps down with an open write",
      fails: /refusals-hold.* refused a cas, but it was committed and set z = 103.* rule 6 of stage 4/,
      calls: [failsOpenCas(11)],
    },
    "it reports another value for an open cas when it steps down": {
      test: "A leader steps down with an open write",
      fails: /linearizable.* failed a cas from 102, but .* z = 102.* rule 2 of stage 4/,
      calls: [failsOpenCas(22)],
    },
    "a committed read gets no reply": {
      test: "Only reads after an election",
      fails: /requests-resume.* has committed a read of x, but its client has no result.* rule 2 of stage 4/,
      calls: [["request?.term === entry.term", '$& && entry.type !== "read"']],
    },
    "a failed cas gets no reply": {
      test: "Only reads after an election",
      fails: /log-progress.* has committed a cas of y, but its client has no result.* rule 2 of stage 4/,
      calls: [["request?.term === entry.term", '$& && !(entry.type === "cas" && results.get(entry.id).code)']],
    },
    "a failed cas gets error 11": {
      test: "Only reads after an election",
      fails: /log-progress.* answers a cas of y with an error.* rule 2 of stage 4/,
      calls: [["code: 20", 'code: type === "cas" ? 11 : 20']],
    },
    "a leader without a no-op refuses reads": {
      test: "Only reads after an election",
      fails: /requests-resume.* answers a read of x with an error.* rule 3 of stage 4/,
      queue: [["return append([]);", ""]],
    },
    "a leader without a no-op lets reads wait": {
      test: "Only reads after an election",
      fails: /requests-resume.* does not answer a read of x, and has no entry of its own term.* rule 3 of stage 4/,
      queue: [
        ["return append([]);", ""],
        [/if (\(termAt\(state.commit\).*) return .*/, "while $1 await node.sleep(50);"],
      ],
    },
    "it applies the newest entries first": {
      test: "A leader returns without its write",
      fails: /linearizable.* stage 4/,
      calls: [
        [
          "while (commit < index)",
          "for (const it of log.slice(commit, index).reverse()) if (!results.has(it.id)) results.set(it.id, apply(it)); $&",
        ],
      ],
    },
    "it applies an entry before its commit": {
      test: "A leader returns without its write",
      fails: /linearizable.* no committed entry has that value.* rule 1 of stage 4/,
      calls: [
        [
          "const index = log.push",
          'if (entry.type === "write" && !results.has(entry.id)) results.set(entry.id, apply(entry)); $&',
        ],
      ],
    },
    "only a leader applies entries": {
      test: "Two of five servers get requests",
      fails: /linearizable.* rules 1 and 5 of stage 4/,
      calls: [["if (!results.has(entry.id))", 'if (role === "leader" && !results.has(entry.id))']],
    },
    "a restart skips the applied entries": {
      test: "Duplicates after a restart",
      fails: /linearizable.* rules 1 and 5 of stage 4/,
      queue: [["applied = 0", "applied = state.commit"]],
    },
    "0 counts as no value": {
      test: "The value 0",
      fails: /(refusals-hold|linearizable).* (rule 6 of stage 4|rules 1 and 5 of stage 4)/,
      calls: [["!values.has(key)", "!values.get(key)"]],
      ticks: [["store[key] ?? null", "store[key] || null"]],
    },
    "a cas compares on arrival": {
      test: "Concurrent requests",
      fails: /linearizable.* rule 2 of stage 4/,
      calls: [
        ["const entry = { term, ...command", "command.fits = values.get(command.key) === command.from; $&"],
        ["from, to }", "fits, to }"],
        ["values.get(key) !== from", "!fits"],
      ],
    },
    "a cas fails on arrival": {
      test: "Two of five servers get requests",
      fails: /linearizable.* rule 2 of stage 4/,
      calls: [
        [
          "const entry = { term, ...command",
          'if (command.type === "cas" && values.get(command.key) !== command.from) return apply(command); $&',
        ],
      ],
    },
    "a read of a missing key has no entry": {
      test: "Two of five servers get requests",
      fails: /linearizable.* rule 3 of stage 4/,
      calls: [
        [
          "const entry = { term, ...command",
          'if (command.type === "read" && !values.has(command.key)) return apply(command); $&',
        ],
      ],
    },
    "a follower reads locally": {
      test: "Requests to followers",
      fails: /linearizable.* rule 3 of stage 4/,
      calls: [['if (role !== "leader") return {', 'if (role !== "leader" && command.type === "read") return apply(command); $&']],
    },
    "a new leader reads before its first commit": {
      test: "A new leader gets a read",
      fails: /linearizable.* rule 3 of stage 4/,
      queue: [[/if \(termAt\(state.commit\).*/, ""]],
    },
    "a leader that checks its quorum reads locally": {
      test: "Two of five servers get requests",
      fails: /linearizable.* rule 3 of stage 4/,
      queue: [[/const isLeader = .*/, "const isLeader = true;"]],
    },
    "a read asks one follower": {
      test: "Two of five servers get requests",
      fails: /linearizable.* rule 3 of stage 4/,
      queue: [["++agreed >= majority", '++agreed >= (request.type === "append" ? 2 : majority)']],
    },
    "an id lacks the client": {
      test: "Concurrent requests",
      fails: /linearizable.* rule 2 of stage 4/,
      calls: [[/id: `.*`/, "id: msg_id"]],
    },
    "a duplicate gets another result": {
      test: "A duplicated cas",
      fails: /linearizable.* rules 2 and 4 of stage 4/,
      calls: [["if (!results.has(entry.id))", 'if (!results.has(entry.id) || entry.type === "cas")']],
    },
    "only the leader's memory knows duplicates": {
      test: "Duplicates after a restart",
      fails: /linearizable.* rule 4 of stage 4/,
      calls: [
        ["if (!results.has(entry.id)) ", ""],
        ["const index = log.push", "if (waiting.has(entry.id)) return new Promise(() => {}); waiting.set(entry.id); $&"],
      ],
    },
    "a forwarded request that times out gets error 11": {
      test: "Requests to followers",
      fails: /refusals-hold.* rule 6 of stage 4/,
      queue: [['"forward", command })', "$&.then((reply) => (reply.code === 0 ? error(11) : reply))"]],
    },
    "it forgets a failed cas": {
      test: "Copies arrive two terms later",
      fails: /linearizable.* twice.* rule 4 of stage 4/,
      calls: [["!results.has(entry.id)", "$& || results.get(entry.id).code === 22"]],
      ticks: [["const result = execute(command);", "$& if (result.code === 20) applied.delete(command.id);"]],
      queue: [["!results.has(command.id)", "$& || results.get(command.id).code"]],
    },
    "it forgets the results in a new term": {
      test: "Copies arrive two terms later",
      fails: /linearizable.* twice.* rule 4 of stage 4/,
      calls: [["function lead() {", "$& results.clear();"]],
      ticks: [["if (!command ||", "if (!command) applied.clear(); $&"]],
      queue: [["await change({ term, vote: null });", "$& results.clear();"]],
    },
    "it remembers only the latest requests": {
      test: "Copies arrive two terms later",
      fails: /linearizable.* twice.* rule 4 of stage 4/,
      calls: [["waiting.delete(commit);", "$& if (results.size > 32) results.delete([...results.keys()][0]);"]],
      ticks: [["applied.add(command.id);", "$& if (applied.size > 20) applied.delete([...applied][0]);"]],
    },
    "an id includes the term": {
      test: "Copies arrive before and after an election",
      fails: /linearizable.* twice.* rule 4 of stage 4/,
      ticks: [[/id: `.*`/, "$& + state.currentTerm"]],
      queue: [[/id: `.*`/, "$& + state.term"]],
    },
    "a refusal becomes the result of a later copy": {
      test: "Copies arrive before and after an election",
      fails: /refusals-hold.* rule 6 of stage 4/,
      calls: [
        [
          'if (role !== "leader") return {',
          'if (role !== "leader") results.set([src, msg_id].join("-"), { type: "error", code: 11 }); $&',
        ],
      ],
    },
    "a leader refuses the copy of an open request": {
      test: "A duplicated cas",
      fails: /refusals-hold.* rule 6 of stage 4/,
      calls: [["const index = log.push", 'if (log.some(({ id }) => id === entry.id)) return { type: "error", code: 11 }; $&']],
      queue: [["batch.push(command);", "if (waiting.some(({ id }) => id === command.id)) return error(11); $&"]],
    },
    "a follower gives each copy a new id": {
      test: "Copies arrive through a follower",
      fails: /linearizable.* twice.* rule 4 of stage 4/,
      ticks: [[/id: `.*`/, '$& + (role === "leader" ? "" : Math.random())']],
      queue: [["({ command }) => serve(command)", "({ command, msg_id }, src) => serve({ ...command, id: src + msg_id })"]],
    },
    "only the follower recognizes a forwarded copy": {
      test: "Copies arrive through a follower",
      fails: /linearizable.* twice.* rule 4 of stage 4/,
      queue: [
        ["=> serve(command)", "=> serve({ ...command, id: command.id + Math.random() })"],
        ["return leader ? node.call", "return node[command.id] ??= leader ? node.call"],
      ],
    },
    "it refuses a request whose entry is replaced": {
      test: "A replaced entry is committed after all",
      fails: /refusals-hold.* rule 6 of stage 4/,
      calls: [
        [
          "if (termAt(++index)",
          'if (termAt(index + 1) !== entry.term) waiting.get(index + 1)?.resolve({ type: "error", code: 11 }); $&',
        ],
      ],
      ticks: [
        [
          "if (known >= 0)",
          '$& for (const it of state.log.slice(prev + known)) clients.get(it.command?.id)?.({ type: "error", code: 11 }); $&',
        ],
      ],
      queue: [["const known =", "if (!hasAll && prev < state.log.length) waiting.forEach((it) => it.resolve(error(11))); $&"]],
    },
    "a read relies on messages from before its arrival": {
      test: "Reads overlap late replies",
      fails: /linearizable.* rule 3 of stage 4/,
      calls: [
        ["let timer;", "$& const reads = [];"],
        [
          "const entry = { term, ...command",
          'if (command.type === "read" && termAt(commit) === term) return new Promise((done) => reads.push(() => done(apply(command)))); $&',
        ],
        ["if (reply.ok)", "for (const read of reads.splice(0)) read(); $&"],
      ],
      queue: [[/const isLeader = await (.*);/, "const isLeader = await (node.round ??= $1); node.round = null;"]],
    },
  },
};

/**
 * Edits of the design "calls" that ignore the tasks' advice, but break no rule.
 * @type {Record<string, Edits>}
 */
export const UNADVISED = {
  "the first heartbeat waits for the interval": [[/(has saved its log.)\s+node.peers.forEach\(replicate\);/, "$1"]],
  "a retry waits for the next heartbeat": [["if (next[peer] <= prevIndex) replicate(peer);", ""]],
  "replies have no term": [[/return { term, /g, "return { "]],
  "votes are counted in any role": [
    ['role !== "candidate" || ', ""],
    ["++votes >=", "++votes ==="],
  ],
};
