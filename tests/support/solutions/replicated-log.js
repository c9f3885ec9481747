// A short Raft for one register. It sends whole logs,
// and assumes that no request arrives twice.
let { term = 0, vote = null, log = [] } = node.saved ?? {};
let role = "follower";
let leader, timer;

const save = () => node.save({ term, vote, log });
const lastTerm = () => log.at(-1)?.term ?? 0;

// A higher term makes any server a follower.
function observe(seen) {
  if (seen <= term) return;
  [term, vote, role] = [seen, null, "follower"];
}

// Saves, then waits until a majority has said ok.
async function majority(body) {
  await save();
  let oks = 1;
  await new Promise((done) => {
    node.peers.forEach(async (peer) => {
      const reply = await node.call(peer, body);
      if (reply.ok && ++oks > node.ids.length / 2) done();
    });
  });
}

// Elections

async function campaign() {
  [term, vote, role] = [term + 1, node.id, "candidate"];
  resetTimer();
  const body = { type: "vote", term, lastTerm: lastTerm(), length: log.length };
  await majority(body);
  if (term === body.term) role = "leader";
}

node.on("vote", async (body, src) => {
  observe(body.term);
  if (body.term < term || vote) return { ok: false };
  const lead = body.lastTerm - lastTerm() || body.length - log.length;
  if (lead < 0) return { ok: false };
  vote = src;
  resetTimer();
  await save();
  return { ok: true };
});

// Replication. Each entry has the register's value.

async function serve(body, src) {
  if (role !== "leader") {
    const isClient = !node.ids.includes(src);
    if (leader && isClient) return node.call(leader, body);
    return { type: "error", code: 11 };
  }
  // A read appends the last value again.
  const value = body.value ?? log.at(-1)?.value ?? null;
  log = [...log, { term, value }];
  await majority({ type: "append", term, log });
  return { value };
}

node.on("write", serve);
node.on("read", serve);

node.on("append", async (body) => {
  observe(body.term);
  if (body.term < term) return { ok: false };
  // A late message must not shorten this term's log.
  if (lastTerm() < term || body.log.length > log.length) {
    log = body.log;
  }
  await save();
  return { ok: true };
});

// Heartbeats

node.on("heartbeat", (body, src) => {
  observe(body.term);
  if (body.term < term) return;
  [role, leader] = ["follower", src];
  resetTimer();
});

function resetTimer() {
  clearTimeout(timer);
  timer = setTimeout(campaign, 500 + Math.random() * 500);
}

setInterval(() => {
  if (role !== "leader") return;
  resetTimer();
  for (const peer of node.peers) {
    node.send(peer, { type: "heartbeat", term });
  }
}, 200);

resetTimer();
node.show(() => ({
  role, term, entries: log.length, value: log.at(-1)?.value,
}));
