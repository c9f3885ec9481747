// Raft with a queue of changes: the state changes only when its save is complete, and includes the commit index.
// It has short timeouts, pre-vote, check-quorum, a no-op entry, batches, fast backup, ReadIndex, and forwarding by calls.
const [TIMEOUT_MS, HEARTBEAT_MS] = [150, 50];
const majority = Math.floor(node.ids.length / 2) + 1;
let state = node.saved ?? { term: 0, vote: null, log: [], commit: 0 };
let [role, leader, heardAt] = ["follower", null, -Infinity];
let queue = Promise.resolve();
let followers, timer;

const termAt = (index) => state.log[index - 1]?.term ?? 0;
const leads = (term) => role === "leader" && state.term === term;
const inTurn = (work) => (queue = queue.then(work));
const error = (code) => ({ type: "error", code });

async function change(fields) {
  await node.save({ ...state, ...fields });
  state = { ...state, ...fields };
  applyCommitted();
}

async function observe(term) {
  if (!(term > state.term)) return;
  [role, leader] = ["follower", null];
  await change({ term, vote: null });
}

/** Resolves to whether a majority has agreed. */
function poll(request) {
  let [agreed, open] = [1, node.peers.length];
  return new Promise((resolve) =>
    node.peers.forEach(async (peer) => {
      const reply = await node.call(peer, request);
      if (reply.ok && ++agreed >= majority) resolve(true);
      if (--open === 0) resolve(false);
      inTurn(() => observe(reply.term));
    }),
  );
}

// Elections

function resetTimer() {
  clearTimeout(timer);
  timer = setTimeout(onTimeout, TIMEOUT_MS * (1 + Math.random()));
}

async function onTimeout() {
  resetTimer();
  if (role === "leader") return checkQuorum();
  [role, leader] = ["candidate", null];
  const term = state.term + 1;
  if (!(await poll({ type: "prevote", term, ...logEnd() })) || !(await inTurn(() => stand(term)))) return;
  if (await poll({ type: "vote", term, ...logEnd() })) inTurn(() => lead(term));
}

async function stand(term) {
  if (role !== "candidate" || state.term !== term - 1) return false;
  await change({ term, vote: node.id });
  resetTimer();
  return true;
}

function checkQuorum() {
  const active = followers.filter(({ repliedAt }) => performance.now() - repliedAt < 4 * TIMEOUT_MS);
  if (active.length + 1 < majority) role = "follower";
}

const logEnd = () => ({ lastIndex: state.log.length, lastTerm: termAt(state.log.length) });
const isUpToDate = (body) => (body.lastTerm - termAt(state.log.length) || body.lastIndex - state.log.length) >= 0;

node.on("prevote", (body) => {
  const hasLeader = role === "leader" || performance.now() - heardAt < TIMEOUT_MS;
  return { term: state.term, ok: body.term > state.term && !hasLeader && isUpToDate(body) };
});

node.on("vote", (body, src) => inTurn(() => onVote(body, src)));

async function onVote(body, src) {
  await observe(body.term);
  const ok = body.term === state.term && (state.vote ?? src) === src && isUpToDate(body);
  if (ok) await change({ vote: src });
  if (ok) resetTimer();
  return { term: state.term, ok };
}

function lead(term) {
  if (role !== "candidate" || state.term !== term) return;
  role = "leader";
  followers = node.peers.map((id) => ({ id, next: state.log.length + 1, match: 0, repliedAt: performance.now() }));
  broadcast();
  return append([]);
}

// Replication

async function append(commands) {
  await change({ log: [...state.log, { term: state.term, commands }] });
  broadcast();
}

function broadcast() {
  if (role === "leader") followers.forEach(replicate);
}

async function replicate(follower) {
  const { term, log, commit } = state;
  const prev = follower.next - 1;
  const reply = await node.call(follower.id, { type: "append", term, prev, prevTerm: termAt(prev), entries: log.slice(prev), commit });
  if (reply.term > term) return inTurn(() => observe(reply.term));
  if (reply.type === "error" || !leads(term)) return;
  follower.repliedAt = performance.now();
  if (reply.ok && log.length > follower.match) {
    [follower.match, follower.next] = [log.length, log.length + 1];
    inTurn(() => advance(term));
  } else if (!reply.ok && prev === follower.next - 1) {
    follower.next = Math.max(reply.retry, follower.match + 1);
    replicate(follower);
  }
}

async function advance(term) {
  const commit = followers.map(({ match }) => match).sort((a, b) => b - a)[majority - 2];
  if (leads(term) && commit > state.commit && termAt(commit) === term) await change({ commit });
}

node.on("append", (body, src) => inTurn(() => onAppend(body, src)));

async function onAppend({ term, prev, prevTerm, entries, commit }, src) {
  await observe(term);
  if (term < state.term) return { term: state.term, ok: false };
  [role, leader, heardAt] = ["follower", src, performance.now()];
  resetTimer();
  if (prev > state.log.length) return { term, ok: false, retry: state.log.length + 1 };
  if (termAt(prev) !== prevTerm) return { term, ok: false, retry: state.log.findIndex((it) => it.term === termAt(prev)) + 1 };
  const hasAll = entries.every((entry, n) => termAt(prev + n + 1) === entry.term);
  const log = hasAll ? state.log : [...state.log.slice(0, prev), ...entries];
  const known = Math.max(state.commit, Math.min(commit, prev + entries.length));
  if (!hasAll || known > state.commit) await change({ log, commit: known });
  return { term, ok: true };
}

// The store

const [values, results] = [new Map(), new Map()];
const batch = [];
let waiting = [];
let applied = 0;

function applyCommitted() {
  while (applied < state.commit) {
    for (const command of state.log[applied++].commands) {
      if (!results.has(command.id)) results.set(command.id, execute(command));
    }
  }
  for (const { id, resolve } of waiting) if (results.has(id)) resolve(results.get(id));
  waiting = waiting.filter(({ id }) => !results.has(id));
}

function execute({ type, key, value, from, to }) {
  if (type !== "write" && !values.has(key)) return error(20);
  if (type === "read") return { value: values.get(key) };
  if (type === "cas" && values.get(key) !== from) return error(22);
  values.set(key, type === "cas" ? to : value);
  return {};
}

async function read(command) {
  if (termAt(state.commit) !== state.term) return error(11);
  const isLeader = await poll({ type: "append", term: state.term, prev: 0, prevTerm: 0, entries: [], commit: 0 });
  return isLeader ? execute(command) : error(11);
}

async function appendBatch() {
  const commands = batch.splice(0);
  if (role === "leader" && commands.length > 0) await append(commands);
}

function serve(command) {
  if (role !== "leader") return error(11);
  if (command.type === "read") return read(command);
  batch.push(command);
  inTurn(appendBatch);
  return new Promise((resolve) => waiting.push({ id: command.id, resolve }));
}

function submit({ msg_id, ...request }, src) {
  const command = { ...request, id: `${src}/${msg_id}` };
  return leader ? node.call(leader, { type: "forward", command }) : serve(command);
}

node.on("forward", ({ command }) => serve(command));
for (const type of ["write", "read", "cas"]) node.on(type, submit);
node.show(() => ({ role, ...state }));
applyCommitted();
setInterval(broadcast, HEARTBEAT_MS);
resetTimer();
