let copy = node.saved ?? { version: 0, value: null };

// The value breaks a tie between concurrent writes.
const newer = (a, b) =>
  (a.version - b.version || a.value - b.value) > 0 ? a : b;

// Asks all servers, and waits for a majority of replies.
const quorum = (body) => new Promise((resolve) => {
  const got = [];
  node.ids.forEach(async (id) => {
    const reply = await node.call(id, body);
    if (reply.type !== "error") got.push(reply);
    if (got.length > node.ids.length / 2) resolve([...got]);
  });
});

node.on("get", () => copy);
node.on("put", async ({ version, value }) => {
  copy = newer(copy, { version, value });
  await node.save(copy);
});

node.on("write", async ({ value }) => {
  const copies = await quorum({ type: "get" });
  const version = copies.reduce(newer).version + 1;
  await quorum({ type: "put", version, value });
});

node.on("read", async () => {
  const copies = await quorum({ type: "get" });
  const { version, value } = copies.reduce(newer);
  await quorum({ type: "put", version, value });
  return { value };
});

node.show(() => copy);
