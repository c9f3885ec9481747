/** Runs the user's code under Node as a Maelstrom program. `../program-file.ts` puts both into one file. */

import { DiskError } from "../prelude/disk.ts";
import { extendJson } from "../prelude/json.ts";
import { type Message, receive } from "../prelude/messages.ts";
import { type Server, startNode } from "../prelude/node.ts";
import { addSend, fail, openServer } from "./effects.mts";
import { beginTurn, guardAwaits } from "./guards.mts";

/** The file defines this above the bundle. */
declare const WAITS_FOR_TOPOLOGY: boolean;

let server: Server | undefined;
/** The messages that wait for the code to start; null once it has. */
let held: Message[] | null = [];

async function main() {
  globalThis.console = new console.Console(process.stderr);
  // The end of a log must have room for an error's message.
  Error.stackTraceLimit = 3;
  process.on("uncaughtException", (error) => error instanceof DiskError || fail(error));
  extendJson();
  const { createInterface } = await import("node:readline");
  for await (const line of createInterface({ input: process.stdin })) {
    beginTurn();
    if (line.trim()) await handle(JSON.parse(line));
    // As in the lab, a message's promise jobs run before the next message.
    await new Promise((resolve) => process.nextTick(resolve));
  }
  setImmediate(() => process.stdout.write("", () => process.exit()));
}

async function handle(message: Message) {
  if (!server) return message.body.type === "init" ? init(message) : deliver(message);
  if (server.ids.includes(message.src)) return deliver(message);
  if (message.body.type === "topology") setTopology(server, message);
  else deliver(message);
  start(server);
}

async function init(message: Message) {
  const [id, ids] = [message.body.node_id as string, message.body.node_ids as string[]];
  server = { id, ids, neighbors: ids.filter((other) => other !== id), saved: await openServer(id) };
  acknowledge(message);
  if (!WAITS_FOR_TOPOLOGY) start(server);
}

function setTopology({ id, neighbors }: Server, message: Message) {
  const topology = message.body.topology as Record<string, string[]>;
  neighbors.splice(0, Infinity, ...(topology[id] ?? []));
  acknowledge(message);
}

function acknowledge({ src, body }: Message) {
  addSend(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id });
}

function deliver(message: Message) {
  if (held) held.push(message);
  else receive(message);
}

function start(server: Server) {
  if (!held) return;
  startNode(server, () => {
    guardAwaits();
    return program();
  });
  held.forEach(receive);
  held = null;
}

void main();
