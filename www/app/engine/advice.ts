/** Advice for code that uses the names of Maelstrom's libraries, of Node or of a browser. It fits the errors of QuickJS and of V8. */

export const NO_MODULES = "A node is one file, without import, export or require. `node` and `crypto` are already defined.";

export const readOfPromise = (field: string) =>
  `The code ${field === "Symbol.iterator" ? "iterates over" : `reads "${field}" of`} a promise. Is an await missing?`;

const RECEIVE = "Receive with node.on(type, handler), and send with node.send(dest, body).";
const HANDLER = 'A handler gets the body and the sender, as in node.on("echo", (body, src) => ({ echo: body.echo })).';

/** Values that `node` lacks. A key lists its names with bars between them. */
const VALUES = {
  "nodeId|node_id|nodeID": "Use node.id.",
  "nodeIds|node_ids|nodeIDs": "Use node.ids, or node.peers for the other servers.",
  "topology|neighbours": "Use node.neighbors.",
};

/** Functions that `node` lacks. */
const FUNCTIONS = {
  ...VALUES,
  "reply|respond": 'A handler returns its reply, as in node.on("read", (body) => ({ value })).',
  "rpc|syncRPC|sync_rpc|request": "Use const reply = await node.call(dest, body, ms).",
  retryRPC: 'Repeat await node.call(dest, body) while the type of the reply is "error".',
  "handle|handler|register": "Use node.on(type, handler).",
  "main|run|start|init": "Remove it. The node starts by itself.",
  "broadcast|brpc": "Use for (const peer of node.peers) node.send(peer, body).",
  log: "Use console.log.",
};

/** Globals that do not exist. */
const GLOBALS = {
  "require|module|exports": NO_MODULES,
  "Node|maelstrom": "Use `node`, which is already defined.",
  "process|readline|fetch": RECEIVE,
  "fs|localStorage": "Store a value with await node.save(value). After a restart, it is node.saved.",
  "uuid|uuidv4|randomUUID": "Use crypto.randomUUID().",
  "sleep|delay": "Use await node.sleep(ms).",
  setImmediate: "Use setTimeout.",
};

/** The sentence that names the replacement of the name that caused an error, if there is one. */
export function adviceFor(message: string, code: string): string | undefined {
  const find = (table: Record<string, string>, name = "") =>
    Object.entries(table).find(([names]) => names.split("|").includes(name))?.[1];
  const [, global] = /(\w+)'? is not defined/.exec(message) ?? [];
  if (global) return find(GLOBALS, global);
  const [, member] = /\bnode\.(\w+) is not a function/.exec(message) ?? [];
  if (member) return find(FUNCTIONS, member);
  if (/crypto\.\w+ is not a function/.test(message)) return "`crypto` has only randomUUID and getRandomValues.";
  if (/needs one node's id.* undefined/.test(message)) return /\.(src|dest)\b/.test(code) ? HANDLER : undefined;

  // The error names the field that was read from undefined, and the code has the name before it.
  const [, field] = /(?:property|reading) '(\w+)'/.exec(message) ?? [];
  const hasBody = /\w\.body\b|\(\s*\{[\w\s,]*\bbody\b[\w\s,]*\}\s*\)\s*(=>|\{)/.test(code);
  if (/convert to object|destructure/.test(message)) return /\}\s*=\s*(\w+\.)?body\b/.test(code) && hasBody ? HANDLER : undefined;
  if (!field || !message.includes("undefined")) return undefined;
  if (hasBody && new RegExp(`\\bbody\\.${field}\\b`).test(code)) return HANDLER;
  const [, owner = ""] = new RegExp(`\\bnode\\.(\\w+)\\.${field}\\b`).exec(code) ?? [];
  return find(VALUES, owner);
}
