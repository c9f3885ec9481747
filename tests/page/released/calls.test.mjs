// The messages and options that an embed understood, and the functions that the wasm offered, are still there.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { withInternalMarks } from "../../../scripts/npm/promised.mjs";
import { DIST, ROOT } from "../support/harness.mjs";
import { importFromPage } from "../support/in-node.mjs";
import { released } from "./files.mjs";

const { readCommand, readOptions } = await importFromPage(["entries/embed/commands.ts", "app/address/embed-options.ts"]);

const read = (path) => readFile(resolve(ROOT, path), "utf8");
const COMMANDS = ["96ed6b2", "4c4cfcd", "1ceee99"].flatMap((release) => JSON.parse(released(`${release}/embed.json`)).commands);

test("every message of version 1 is still understood", () => {
  for (const command of COMMANDS) {
    assert.ok(readCommand({ netsplit: 1, ...command }).ok, JSON.stringify(command));
  }
});

test("every option of an embed's address keeps its meaning", () => {
  for (const [query, meaning] of Object.entries(JSON.parse(released("f137bcb/embed-options.json")))) {
    const options = readOptions(query, "#raft/write-at-risk");
    assert.deepEqual(options, { ...options, ...meaning, wrong: [] }, query);
  }
});

test("the glue reports a panic without being asked to", async (t) => {
  const glue = await import(`data:text/javascript,${encodeURIComponent(await read(join(DIST, "netsplit.js")))}`);
  const module = await WebAssembly.compile(await readFile(join(DIST, "netsplit_bg.wasm")));
  const logged = t.mock.method(console, "error", () => {});
  glue.initSync({ module });
  assert.equal(typeof glue.start, "function");
  assert.throws(glue.panicForTest, WebAssembly.RuntimeError);
  assert.match(logged.mock.calls[0].arguments[0], /triggered by panicForTest/);
  assert.equal(glue.Lab.open({ system: "raft" }).error.code, "stopped");
});

/** The members of each exported class, and the exported functions under "": for each name, its required parameters. */
function calls(declarations) {
  const found = new Map();
  let owner = "";
  for (const line of declarations.split("\n")) {
    owner = /^export class (\w+)/.exec(line)?.[1] ?? (line === "}" ? "" : owner);
    const call = owner
      ? /^ {4}((?:static )?\w+)\((.*)\): /.exec(line)
      : /^export (?:default )?function (\w+) ?\((.*)\): /.exec(line);
    if (!call) continue;
    const required = call[2].replace(/\{.*?\}/g, "").match(/\w: /g) ?? [];
    found.set(`${owner}.${call[1]}`, required.length);
  }
  return found;
}

test("every documented call is still there, and needs no further argument", async () => {
  const [was, is] = [released("cc01600/netsplit.d.ts"), await read(join(DIST, "netsplit.d.ts"))].map(calls);
  assert.equal(was.size, 70 + 6 + 5 + 2 + 6);
  for (const [name, required] of was) assert.ok(is.get(name) <= required, name);
});

test("the package's types mark all members of Lab as internal but the documented ones", async () => {
  const marked = withInternalMarks(await read(join(DIST, "netsplit.d.ts")));
  const promised = calls(marked.replace(/@internal .*\n.*\n.*/g, ""));
  const ofLab = (found) => [...found.keys()].filter((name) => name.startsWith("Lab.")).sort();
  assert.deepEqual(ofLab(promised), [...ofLab(calls(released("cc01600/netsplit.d.ts"))), "Lab.press", "Lab.checkPress"].sort());
});
