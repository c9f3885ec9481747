// The downloaded program under Node: it explains the same mistakes as the engine.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { FAMILIAR, programOf } from "../../support/programs.mjs";

const lineOf = (body) => `${JSON.stringify({ src: "c1", dest: "n0", body })}\n`;
const INPUT = lineOf({ type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0", "n1"] }) + lineOf({ type: "go", msg_id: 2 });

/** Runs a handler whose statements begin in line 9 of the file. */
async function run(statements) {
  const file = await programOf(`node.on("go", async (req) => {\n${statements}\n});`);
  return spawnSync(process.execPath, ["--input-type=module", "--eval", file], { input: INPUT, encoding: "utf8", maxBuffer: 1e7 });
}

test("a forgotten await ends the program at its line", async () => {
  for (const statement of [
    "while (true) try { node.sleep(9) } catch {}",
    'while (true) node.call("n1", { type: "a" })',
    "while (true) setTimeout(() => {}, 9)",
    'node.call("n1", { type: "a" }).type',
  ]) {
    const { status, stderr } = await run(statement);
    assert.equal(status, 1, statement);
    assert.match(stderr, /Is an await missing\?.*\n +at .*:9:\d+/, statement);
  }
});

test("familiar names get their advice", async () => {
  for (const [statement, advice] of FAMILIAR) assert.match((await run(statement)).stderr, advice);
});

test("crypto works, and a promise can be logged", async () => {
  const { status, stdout } = await run("console.log(node.sleep(1)); return { id: crypto.randomUUID() }");
  assert.equal(status, 0);
  assert.match(stdout, /"id":"[\da-f-]{36}"/);
});
