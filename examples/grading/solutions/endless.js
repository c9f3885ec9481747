node.on("echo", () => {
  while (true) {}
});
