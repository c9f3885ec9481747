node.on("echo", ({ echo }) => ({ echo }));
