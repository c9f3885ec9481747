node.on("echo", (body) => ({ echo: body.echo }));
