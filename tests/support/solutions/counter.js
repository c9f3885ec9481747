const sums = { [node.id]: 0 };
const total = () => Object.values(sums).reduce((a, b) => a + b);

// Repeats a message until the peer acknowledges it.
async function tell(peer, body) {
  while (true) {
    const reply = await node.call(peer, body, 500);
    if (reply.type !== "error") return;
  }
}

node.on("add", ({ delta }) => {
  sums[node.id] += delta;
  for (const peer of node.peers) {
    tell(peer, { type: "added", sum: sums[node.id] });
  }
});

node.on("added", ({ sum }, src) => {
  sums[src] = Math.max(sums[src] ?? 0, sum);
});
node.on("read", () => ({ value: total() }));

node.show(() => ({ total: total() }));
