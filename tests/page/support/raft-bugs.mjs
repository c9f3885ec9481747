/** The classic mistakes in Raft, as edits of the two solutions in tests/solutions/raft/. */

/**
 * For each stage and mistake: the properties that may fail first, and the edits of each design that can have the mistake.
 * @type {Record<string, Record<string, { fails: RegExp, calls?: (string | RegExp)[][], ticks?: (string | RegExp)[][] }>>}
 */
export const BUGS = {
  election: {
    "it counts old votes": {
      fails: /elected-by-majority/,
      calls: [['role !== "candidate" || term !== request.term', 'role !== "candidate"']],
      ticks: [["if (body.term === state.currentTerm)", 'if (body.term === state.currentTerm || type === "granted")']],
    },
    "a heartbeat clears the vote": {
      fails: /monotonic-term/,
      calls: [['  role = "follower";', '  [role, vote] = ["follower", null];']],
      ticks: [['= ["follower", src];', '= ["follower", src]; change({ votedFor: null });']],
    },
    "a candidate clears its vote when it gives up": {
      fails: /monotonic-term/,
      calls: [['  role = "follower";', '  if (role === "candidate") [role, vote] = ["follower", null];']],
      ticks: [['[role, leader] = ["follower", src];', 'if (role === "candidate") change({ votedFor: null }); $&']],
    },
    "it counts a vote twice": { fails: /elected-by-majority/, ticks: [[" || votes.includes(src)", ""]] },
    "it votes twice": {
      fails: /monotonic-term/,
      calls: [[" && (vote ?? src) === src", ""]],
      ticks: [[" || (state.votedFor !== null && state.votedFor !== src)", ""]],
    },
    "heartbeats do not restart the timer": {
      fails: /leader-stays/,
      calls: [[/(role = "follower";\s+)resetTimer\(\);/, "$1"]],
      ticks: [[/(\["follower", src\];\s+)postpone\(\);/, "$1"]],
    },
  },
  log: {
    "it has no up-to-date check": {
      fails: /leader-completeness/,
      calls: [[" || !isUpToDate(body)", ""]],
      ticks: [["lead < 0 || ", ""]],
    },
    "it compares only lengths": {
      fails: /leader-completeness/,
      calls: [[/if \(theirs.lastTerm .*/, ""]],
      ticks: [["lastLogTerm - termOf(state.log.length) || ", ""]],
    },
    "it compares only terms": {
      fails: /leader-completeness/,
      calls: [["theirs.lastIndex >= ours.lastIndex", "true"]],
      ticks: [[" || lastLogIndex - state.log.length", ""]],
    },
    "it refuses a lower term or a shorter log": {
      fails: /requests-resume/,
      calls: [["theirs.lastTerm !== ours.lastTerm", "theirs.lastTerm < ours.lastTerm"]],
      ticks: [["lead < 0", "lead < 0 || lastLogIndex < state.log.length"]],
    },
    "it commits old terms": {
      fails: /electable-complete/,
      calls: [[" && termAt(index) === term", ""]],
      ticks: [[" && termOf(last) === state.currentTerm", ""]],
    },
    "heartbeats skip the log check": {
      fails: /state-machine-safety|log-progress/,
      calls: [
        ["if (termAt(body.prevIndex)", "if (body.entries.length > 0 && termAt(body.prevIndex)"],
        ["body.commit, index", "body.commit, index, log.length"],
      ],
    },
    "it checks only that the previous index exists": {
      fails: /log-matching|state-machine-safety/,
      calls: [["termAt(body.prevIndex) !== body.prevTerm", "body.prevIndex > log.length"]],
      ticks: [["termOf(prev) !== prevTerm", "prev > state.log.length"]],
    },
    "it always truncates": {
      fails: /committed-kept/,
      calls: [["let index = body.prevIndex;", "$& log = log.slice(0, index);"]],
      ticks: [[/const known = .*/, "const known = 0;"]],
    },
    // A call with the default timeout drops such replies, and a leader's no-op entry prevents the test's course of events.
    "it accepts replies from an earlier term": {
      fails: /earlier term: (electable-complete|leader-completeness)/,
      calls: [
        [/(commit };\s+const reply = await node.call\(peer, request)/, "$1, 5000"],
        ['role !== "leader" || term !== request.term', 'role !== "leader"'],
      ],
    },
    "it commits at the first follower's reply": {
      fails: /five servers: electable-complete/,
      calls: [["copies >= majority", "copies >= 2"]],
      ticks: [["isMajority(copies) && ", ""]],
    },
    "it counts replies instead of followers": {
      fails: /five servers: electable-complete/,
      calls: [[/const copies = .*/, "const copies = (match[index] = (match[index] ?? 0) + 1);"]],
    },
    "it takes its own length as the match": {
      fails: /electable-complete/,
      calls: [["stored(peer, prevIndex + entries.length)", "stored(peer, log.length)"]],
      ticks: [['on("accepted", ({ last }, src) => {', "$& last = state.log.length;"]],
    },
  },
  persistence: {
    "the vote is not saved": {
      fails: /monotonic-term/,
      calls: [["node.save({ term, vote, log })", "node.save({ term, log })"]],
      ticks: [["node.save(state)", "node.save({ ...state, votedFor: null })"]],
    },
    "the log is not saved": {
      fails: /electable-complete/,
      calls: [["node.save({ term, vote, log })", "node.save({ term, vote })"]],
      ticks: [["node.save(state)", "node.save({ ...state, log: [] })"]],
    },
    "it acknowledges before saving": {
      fails: /electable-complete/,
      calls: [["> 0) await save()", "> 0) save()"]],
      ticks: [["await saving;", 'if (type !== "accepted") await saving;']],
    },
    "it acknowledges a repeated message before saving": {
      fails: /electable-complete/,
      calls: [
        ["let index = body.prevIndex;", "$& const before = log;"],
        ["body.entries.length > 0", "log !== before"],
      ],
      ticks: [["await saving;", "const own = saving; saving = null; await own;"]],
    },
  },
  store: {
    "the leader reads locally": {
      fails: /linearizable/,
      calls: [["const entry = { term, ...command", 'if (command.type === "read") return apply(command); $&']],
      ticks: [["const command = { ...request", 'if (role === "leader" && request.type === "read") return execute(request); $&']],
    },
    "it applies duplicates": {
      fails: /linearizable/,
      calls: [["if (!results.has(entry.id)) ", ""]],
      ticks: [[" || applied.has(command.id)", ""]],
    },
    "it remembers only a client's highest id": {
      fails: /linearizable/,
      calls: [
        [
          /if \(!results.has.*/,
          `
        const [client, n] = entry.id.split("-");
        const isOld = entry.type === "write" && +n <= results.get(client);
        results.set(entry.id, isOld ? {} : apply(entry));
        if (!isOld) results.set(client, +n);`,
        ],
      ],
    },
    "it replies by index alone": {
      fails: /commit-before-reply|linearizable/,
      calls: [["if (request?.term === entry.term) request.resolve", "request?.resolve"]],
      ticks: [
        ["clients.set(command.id,", 'clients.set(role === "leader" ? state.log.length : command.id,'],
        ["clients.get(command.id)", "(clients.get(lastApplied) ?? clients.get(command.id))"],
      ],
    },
    "it refuses open requests when it steps down": {
      fails: /linearizable/,
      calls: [
        ["function observe(seen) {", '$& if (seen > term) waiting.forEach((it) => it.resolve({ type: "error", code: 11 }));'],
      ],
      ticks: [['if (role === "leader") postpone();', '$& clients.forEach((resolve) => resolve({ type: "error", code: 11 }));']],
    },
  },
};
