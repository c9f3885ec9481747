let { term = 0, vote = null } = node.saved ?? {};
let role = "follower";
let timer;

node.on("vote", async (body, src) => {
  observe(body.term);
  if (body.term < term || vote) return { ok: false };
  vote = src;
  resetTimer();
  await node.save({ term, vote });
  return { ok: true };
});

async function campaign() {
  [term, vote, role] = [term + 1, node.id, "candidate"];
  const body = { type: "vote", term };
  resetTimer();
  await node.save({ term, vote });
  let votes = 1;
  node.peers.forEach(async (peer) => {
    const reply = await node.call(peer, body);
    if (!reply.ok || term !== body.term) return;
    if (++votes > node.ids.length / 2) role = "leader";
  });
}

// A higher term makes any server a follower.
function observe(seen) {
  if (seen <= term) return;
  [term, vote, role] = [seen, null, "follower"];
}

function resetTimer() {
  clearTimeout(timer);
  timer = setTimeout(campaign, 500 + Math.random() * 500);
}

node.on("heartbeat", (body) => {
  observe(body.term);
  if (body.term < term) return;
  role = "follower";
  resetTimer();
});

setInterval(() => {
  if (role !== "leader") return;
  resetTimer();
  for (const peer of node.peers) {
    node.send(peer, { type: "heartbeat", term });
  }
}, 200);

resetTimer();
node.show(() => ({ role, term, vote }));
