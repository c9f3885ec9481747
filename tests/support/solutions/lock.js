let { holder = null, token = 0 } = node.saved ?? {};

node.on("acquire", async (body, client) => {
  if (holder) return { type: "error", code: 11 };
  holder = client;
  token += 1;
  const reply = { token };
  await node.save({ holder, token });
  return reply;
});

node.on("release", async (body, client) => {
  if (holder !== client) return;
  holder = null;
  await node.save({ holder, token });
});

node.show(() => ({ holder, token }));
