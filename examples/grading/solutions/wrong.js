node.on("echo", () => ({ echo: "hello" }));
