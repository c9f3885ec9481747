/** Code for the tests and benchmarks of the engine, and a way to run it. */

import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { ENGINE_DEFINE } from "../../../scripts/site/engine.mjs";

/** The file that the editor downloads for this code. */
export async function programOf(code) {
  const entryPoints = [fileURLToPath(new URL("../../../www/app/engine/program-file.ts", import.meta.url))];
  const { outputFiles } = await build({ entryPoints, bundle: true, globalName: "bundle", define: ENGINE_DEFINE, write: false });
  return new Function(`${outputFiles[0].text}; return bundle`)().programOf(code, "echo", ["a command"]);
}

/** Opens the workbench's Code tab, in a page or a frame. A first visit opens on the task. */
export const showCode = (page) => page.getByRole("tab", { name: "Code", exact: true }).click();

/** Presses a key in the editor of a page or a frame. The editor may undo a selection that comes in the same instant as the focus. */
export async function pressInEditor(page, key) {
  // Until a frame has drawn its tab, the editor is inert and takes no focus.
  await page.locator("[role=tabpanel]:not([inert]) .cm-content").focus();
  await page.locator(".cm-editor.cm-focused").waitFor();
  await page.locator(".cm-content").press(key);
}

/** Types a line into the editor, presses Run, and waits for its output. */
export async function typeAndRun(page) {
  await showCode(page);
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText('\nconsole.log("answer", 6 * 7);');
  await page.locator("[data-key=run]").click();
  await page.getByRole("tab", { name: "Console" }).click();
  await page.locator(".code-log").getByText("answer 42").first().waitFor();
}

/** Statements that exceed a limit, each with the limit's kind. */
export const RUNAWAYS = [
  ["time", "while (true) {}"],
  ["time", "for (;;) try { for (;;); } catch {}"],
  ["time", "while (true) await 0;"],
  ["time", "for (;;) (async () => { for (;;); })();"],
  ["time", '/(a+)+$/.test("a".repeat(50) + "b");'],
  ["time", "node.show(() => { for (;;); });"],
  ["memory", "const all = []; for (;;) all.push(new Uint8Array(1e5));"],
  ["memory", "let list; for (;;) list = { list, a: [1], b: {} };"],
  ["memory", "try { new ArrayBuffer(1e9); } catch {}"],
  ["memory", 'let text = "x"; for (;;) text += text;'],
  ["memory", "for (let n = 0; n < 2e4; n++) setTimeout(() => {}, 5);"],
  ["stack", "const f = () => f() + 1; f();"],
  ["stack", "const f = async () => { await f(); }; f();"],
  ["stack", "const f = () => [1, 2].sort(f); f();"],
  ["stack", "let a = []; for (let n = 0; n < 3e4; n++) a = [a]; node.save(a);"],
  ["stack", "const a = []; a.push(a); a.flat(Infinity);"],
  ["stack", "let a = {}; for (let n = 0; n < 3e4; n++) a = new Proxy(a, {}); Object.getPrototypeOf(a);"],
  ["stack", 'JSON.parse("[".repeat(1e5));'],
  ["stack", 'eval("!".repeat(1e5));'],
  ["stack", 'new RegExp("(?:".repeat(1e5));'],
  ["messages", 'for (let n = 0; n < 2000; n++) node.send("n1", { type: "flood" });'],
  ["messages", "for (let n = 0; n < 2000; n++) try { node.save(n); } catch {}"],
  ["log", 'for (let n = 0; n < 2000; n++) console.log("flood");'],
  ["size", 'node.save("x".repeat(1e5));'],
  ["size", 'for (let n = 0; n < 99; n++) node.send("n1", { type: "big", text: "x".repeat(6e4) });'],
  ["await", "for (;;) node.sleep(5);"],
];

/** Statements of a handler `(req) => …` that use the names of Maelstrom or Node, each with the advice that it gets. */
export const FAMILIAR = [
  ['require("./node")', /`node` and `crypto` are already defined/],
  ['node.reply(req, { type: "go_ok" })', /A handler returns its reply/],
  ['node.rpc("n1", req)', /await node\.call/],
  ["req.body.echo", /A handler gets the body and the sender/],
  ["const { echo } = req.body", /A handler gets the body and the sender/],
  ["node.send(req.src, req)", /A handler gets the body and the sender/],
  ["node.nodeId()", /Use node\.id\./],
  ["node.node_ids.map(String)", /Use node\.ids/],
  ["node.main()", /starts by itself/],
];

/** A broadcast that survives partitions and crashes. */
export const GOSSIP = `const seen = new Set(node.saved ?? []);
const acked = new Map(node.peers.map((peer) => [peer, new Set()]));

async function learn(values) {
  for (const value of values) seen.add(value);
  await node.save([...seen]);
}

node.on("broadcast", ({ message }) => learn([message]));
node.on("gossip", ({ values }) => learn(values));
node.on("read", () => ({ messages: [...seen] }));

async function tell(peer) {
  const values = [...seen].filter((value) => !acked.get(peer).has(value));
  if (values.length === 0) return;
  const reply = await node.call(peer, { type: "gossip", values }, 500);
  if (reply.type === "error") return console.log(peer, "is silent");
  for (const value of values) acked.get(peer).add(value);
}

setInterval(() => node.peers.forEach(tell), 200 + Math.random() * 50);
node.show(() => ({ seen: seen.size }));
`;
