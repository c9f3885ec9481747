// Raft with one-way messages and a tick loop. A leader begins with a no-op entry, and followers forward requests.
// State changes in memory first, and is saved just before a message leaves.
const [TICK_MS, HEARTBEAT_MS, BATCH] = [50, 150, 3];
const state = node.saved ?? { currentTerm: 0, votedFor: null, log: [] };
let [role, leader, commitIndex, lastApplied] = ["follower", null, 0, 0];
let [isChanged, saving] = [false, null];
let [deadline, heartbeatAt] = [0, 0];
let votes, nextIndex, matchIndex;

const isMajority = (count) => 2 * count > node.ids.length;
const termOf = (index) => (index > 0 ? state.log[index - 1]?.term : 0);

function change(fields) {
  Object.assign(state, fields);
  isChanged = true;
}

async function send(dest, type, fields) {
  const body = { type, term: state.currentTerm, ...fields };
  if (isChanged) [isChanged, saving] = [false, node.save(state)];
  await saving;
  node.send(dest, body);
}

/** Handlers get only the messages of the current term. */
function on(type, handler) {
  node.on(type, (body, src) => {
    if (body.term > state.currentTerm) {
      change({ currentTerm: body.term, votedFor: null });
      if (role === "leader") postpone();
      [role, leader] = ["follower", null];
    }
    if (body.term === state.currentTerm) handler(body, src);
  });
}

function postpone() {
  deadline = performance.now() + 500 + Math.random() * 500;
}

function tick() {
  if (role === "leader" && performance.now() >= heartbeatAt) broadcast();
  if (role !== "leader" && performance.now() >= deadline) campaign();
}

function campaign() {
  change({ currentTerm: state.currentTerm + 1, votedFor: node.id });
  [role, leader, votes] = ["candidate", null, [node.id]];
  postpone();
  const lastLogIndex = state.log.length;
  for (const peer of node.peers) send(peer, "request_vote", { lastLogIndex, lastLogTerm: termOf(lastLogIndex) });
}

on("request_vote", ({ lastLogIndex, lastLogTerm }, src) => {
  const lead = lastLogTerm - termOf(state.log.length) || lastLogIndex - state.log.length;
  if (lead < 0 || (state.votedFor !== null && state.votedFor !== src)) return;
  change({ votedFor: src });
  postpone();
  send(src, "granted");
});

on("granted", (body, src) => {
  if (role !== "candidate" || votes.includes(src)) return;
  if (!isMajority(votes.push(src))) return;
  [role, leader] = ["leader", node.id];
  nextIndex = Object.fromEntries(node.peers.map((peer) => [peer, state.log.length + 1]));
  matchIndex = Object.fromEntries(node.peers.map((peer) => [peer, 0]));
  propose(null);
});

function propose(command) {
  change({ log: [...state.log, { term: state.currentTerm, command }] });
  broadcast();
}

function broadcast() {
  heartbeatAt = performance.now() + HEARTBEAT_MS;
  for (const peer of node.peers) sendEntries(peer);
}

function sendEntries(peer) {
  const prev = nextIndex[peer] - 1;
  send(peer, "append_entries", { prev, prevTerm: termOf(prev), entries: state.log.slice(prev, prev + BATCH), commitIndex });
}

on("append_entries", (body, src) => {
  const { prev, prevTerm, entries } = body;
  [role, leader] = ["follower", src];
  postpone();
  if (termOf(prev) !== prevTerm) return send(src, "rejected", { prev, retry: Math.min(prev, commitIndex + 1) });
  const known = entries.findIndex((entry, n) => termOf(prev + n + 1) !== entry.term);
  if (known >= 0) change({ log: [...state.log.slice(0, prev + known), ...entries.slice(known)] });
  advance(Math.min(body.commitIndex, prev + entries.length));
  send(src, "accepted", { last: prev + entries.length });
});

on("rejected", ({ prev, retry }, src) => {
  if (role !== "leader" || prev !== nextIndex[src] - 1 || prev <= matchIndex[src]) return;
  nextIndex[src] = Math.max(retry, matchIndex[src] + 1);
  sendEntries(src);
});

on("accepted", ({ last }, src) => {
  if (role !== "leader" || last <= matchIndex[src]) return;
  [matchIndex[src], nextIndex[src]] = [last, last + 1];
  // The leader has saved all that it has sent.
  const copies = 1 + node.peers.filter((peer) => matchIndex[peer] >= last).length;
  if (isMajority(copies) && termOf(last) === state.currentTerm) advance(last);
  if (last < state.log.length) sendEntries(src);
});

const [store, applied, clients] = [{}, new Set(), new Map()];

function advance(index) {
  commitIndex = Math.max(commitIndex, index);
  while (lastApplied < commitIndex) {
    const { command } = state.log[lastApplied++];
    if (!command || applied.has(command.id)) continue;
    applied.add(command.id);
    const result = execute(command);
    clients.get(command.id)?.(result);
  }
}

function execute({ type, key, value, from, to }) {
  if (type === "read") return { value: store[key] ?? null };
  if (type === "cas" && store[key] !== from) return { type: "error", code: key in store ? 22 : 20 };
  store[key] = type === "cas" ? to : value;
  return {};
}

function submit({ msg_id, ...request }, src) {
  if (!leader) return { type: "error", code: 11 };
  const command = { ...request, id: `${src}/${msg_id}` };
  if (role === "leader") propose(command);
  else send(leader, "forward", { command });
  return new Promise((resolve) => clients.set(command.id, resolve));
}

on("forward", ({ command }) => role === "leader" && propose(command));
for (const type of ["write", "read", "cas"]) node.on(type, submit);
node.show(() => ({ role, term: state.currentTerm, vote: state.votedFor, commit: commitIndex, log: state.log }));
postpone();
// Servers whose ticks coincide would split their votes more often.
setTimeout(() => setInterval(tick, TICK_MS), Math.random() * TICK_MS);
