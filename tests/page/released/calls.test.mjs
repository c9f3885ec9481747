// What pages around an embed could say and hear at 96ed6b2 is still understood and said; more may come.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

// As much of a browser as the module asks for when it is loaded.
Object.defineProperties(globalThis, {
  location: { value: new URL("http://localhost/") },
  navigator: { value: { languages: [] } },
  document: { value: { documentElement: { dataset: {} } } },
});
const entryPoints = [fileURLToPath(new URL("../../../www/embed/commands.ts", import.meta.url))];
const { outputFiles } = await build({ entryPoints, bundle: true, external: ["*/netsplit.js"], format: "esm", write: false });
const { readCommand } = await import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`);

const read = (path) => readFile(new URL(`../../../${path}`, import.meta.url), "utf8");
const released = JSON.parse(await read("tests/released/96ed6b2/embed.json"));

const names = (text, word) => new RegExp(`(?<![\\w.-])${word}(?![\\w-])`).test(text);

test("every message of version 1 is still understood", () => {
  for (const command of released.commands) {
    assert.ok(readCommand({ netsplit: 1, ...command }).ok, JSON.stringify(command));
  }
});

test("an embed still says what it said, under the same keys", async () => {
  const messages = await read("www/embed/messages.ts");
  const source = messages + (await read("www/embed/commands.ts")) + (await read("www/embed/slides.ts"));
  const verdict = /const verdictOf = .*? => \((\{.*?\})\);\n/s.exec(messages)[1];
  for (const [type, keys] of Object.entries(released.answers)) {
    const told = messages
      .replace("verdictOf(verdict)", () => verdict)
      .split(";\n")
      .flatMap((statement) => statement.split(`tell("${type}", {`).slice(1))
      .join("\n");
    for (const key of keys) assert.ok(names(told, key), `${type}: ${key}`);
  }
  const state = messages.slice(messages.indexOf("function stateOf"), messages.indexOf("function notice"));
  for (const key of released.state) assert.ok(names(state, key), `state: ${key}`);
  for (const word of [...released.codes, ...released.heard, ...released.said]) assert.ok(names(source, word), word);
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

for (const release of ["c7c1986", "b5056cd"]) {
  test(`every function and class member of ${release} is still there, and needs no further argument`, async () => {
    const [was, is] = (await Promise.all([`tests/released/${release}/netsplit.d.ts`, "dist/netsplit.d.ts"].map(read))).map(calls);
    for (const name of ["Lab.static open", "HistoryFile.judge", "TraceFile.push", ".readScenario"])
      assert.ok(was.has(name), name);
    for (const [name, required] of was) assert.ok(is.get(name) <= required, name);
  });
}
