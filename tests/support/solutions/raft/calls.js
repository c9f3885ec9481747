// Raft with requests and replies. Each handler awaits its own save.
const majority = Math.floor(node.ids.length / 2) + 1;
let { term = 0, vote = null, log = [] } = node.saved ?? {};
let role = "follower";
let commit = 0; // The highest index known to be committed.
let next, match; // The leader's view of each server's log.
let timer;

const save = () => node.save({ term, vote, log });
const termAt = (index) => log[index - 1]?.term ?? 0;

function observe(seen) {
  if (seen > term) [term, vote, role] = [seen, null, "follower"];
}

// Elections

function resetTimer() {
  clearTimeout(timer);
  timer = setTimeout(campaign, 300 + Math.random() * 300);
}

async function campaign() {
  resetTimer();
  if (role === "leader") return;
  [term, vote, role] = [term + 1, node.id, "candidate"];
  const request = { type: "vote", term, ...logEnd() };
  await save();
  let votes = 1;
  node.peers.forEach(async (peer) => {
    const reply = await node.call(peer, request);
    if (reply.type === "error") return;
    observe(reply.term);
    if (role !== "candidate" || term !== request.term) return;
    if (reply.granted && ++votes >= majority) lead();
  });
}

function logEnd() {
  return { lastIndex: log.length, lastTerm: termAt(log.length) };
}

function isUpToDate(theirs) {
  const ours = logEnd();
  if (theirs.lastTerm !== ours.lastTerm) return theirs.lastTerm > ours.lastTerm;
  return theirs.lastIndex >= ours.lastIndex;
}

node.on("vote", async (body, src) => {
  observe(body.term);
  const isFree = body.term === term && (vote ?? src) === src;
  if (!isFree || !isUpToDate(body)) return { term, granted: false };
  vote = src;
  resetTimer();
  await save();
  return { term, granted: true };
});

function lead() {
  [role, next, match] = ["leader", {}, {}];
  for (const id of node.ids) [next[id], match[id]] = [log.length + 1, 0];
  match[node.id] = log.length; // The candidate has saved its log.
  node.peers.forEach(replicate);
}

// Replication

async function replicate(peer) {
  if (role !== "leader") return;
  const prevIndex = next[peer] - 1;
  const entries = log.slice(prevIndex);
  const request = { type: "append", term, prevIndex, prevTerm: termAt(prevIndex), entries, commit };
  const reply = await node.call(peer, request);
  if (reply.type === "error") return;
  observe(reply.term);
  if (role !== "leader" || term !== request.term) return;
  if (reply.ok) return stored(peer, prevIndex + entries.length);
  if (prevIndex !== next[peer] - 1) return;
  next[peer] = Math.max(match[peer] + 1, Math.min(prevIndex, reply.length + 1));
  if (next[peer] <= prevIndex) replicate(peer);
}

// A server has this leader's log up to an index on its disk.
function stored(id, index) {
  match[id] = Math.max(match[id], index);
  next[id] = match[id] + 1;
  const copies = node.ids.filter((other) => match[other] >= index).length;
  if (copies >= majority && termAt(index) === term) commitTo(index);
}

node.on("append", async (body) => {
  observe(body.term);
  if (body.term < term) return { term, ok: false };
  role = "follower";
  resetTimer();
  if (termAt(body.prevIndex) !== body.prevTerm) return { term, ok: false, length: log.length };
  let index = body.prevIndex;
  for (const entry of body.entries) {
    if (termAt(++index) !== entry.term) log = [...log.slice(0, index - 1), entry];
  }
  commitTo(Math.min(body.commit, index));
  if (body.entries.length > 0) await save();
  return { term, ok: true };
});

// The store

const values = new Map();
const results = new Map(); // By the request's id.
const waiting = new Map(); // The clients' requests, by index.

function commitTo(index) {
  while (commit < index) {
    const entry = log[commit++];
    if (!results.has(entry.id)) results.set(entry.id, apply(entry));
    const request = waiting.get(commit);
    if (request?.term === entry.term) request.resolve(results.get(entry.id));
    waiting.delete(commit);
  }
}

function apply({ type, key, value, from, to }) {
  if (type === "write") values.set(key, value);
  if (!values.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { value: values.get(key) };
  if (type === "cas" && values.get(key) !== from) return { type: "error", code: 22 };
  if (type === "cas") values.set(key, to);
  return {};
}

async function serve({ msg_id, ...command }, src) {
  if (role !== "leader") return { type: "error", code: 11 };
  const entry = { term, ...command, id: `${src}-${msg_id}` };
  const index = log.push(entry);
  const result = new Promise((resolve) => waiting.set(index, { term, resolve }));
  node.peers.forEach(replicate);
  await save();
  if (term === entry.term) stored(node.id, index);
  return result;
}

for (const type of ["write", "read", "cas"]) node.on(type, serve);
setInterval(() => node.peers.forEach(replicate), 100);
resetTimer();
node.show(() => ({ role, term, vote, commit, log }));
