// The command `netsplit-page test`, with Go and Rust files.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { before, test } from "node:test";
import { buildGo, FORGETFUL, QUIRKS, RETRYING } from "../support/go.mjs";
import { laboratory } from "../support/harness.mjs";
import { installedPackage } from "../support/package.mjs";
import { EXAMPLE, example } from "../support/program-files.mjs";
import { choose, pressRun } from "../support/program-page.mjs";
import { boxOf } from "../support/reading.mjs";

const lab = laboratory();
let project;

before(async () => {
  project = await installedPackage();
  const files = {
    "forgetful.wasm": await buildGo(FORGETFUL),
    "retrying.wasm": await buildGo(RETRYING),
    "panics.wasm": await buildGo(RETRYING.replace('reply.Type = "read_ok"', 'log.Panic("no reads")')),
    "mute.wasm": await buildGo(RETRYING.replace('reply.Type = "read_ok"', "return")),
    "silent.wasm": await buildGo(QUIRKS.replaceAll("Please echo ", "No quirk ")),
    [EXAMPLE]: await example(),
  };
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(project, name), bytes);
});

/** @param {string} line the arguments */
function run(line) {
  const args = ["node_modules/.bin/netsplit-page", "test", ...line.split(" ")];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: project, env: { PATH: "" }, encoding: "utf8" });
  return { status, stdout, text: stdout + stderr };
}

/** @param {string} line @param {number} status @param {RegExp} pattern */
function expect(line, status, pattern) {
  const result = run(line);
  assert.equal(result.status, status, result.text);
  assert.match(result.text, pattern);
  return result;
}

test("a broadcast without retries passes until a partition is asked for, and its failure is shrunk and repeatable", () => {
  expect("forgetful.wasm --test-count 2 --time-limit 5", 0, /All 2 seeds pass. Add --nemesis partition/);
  const flags = "forgetful.wasm --nemesis partition --time-limit 5";
  const { stdout } = expect(
    `${flags} --save failures`,
    1,
    /`values-spread` failed.*was shrunk.*--program forgetful.wasm\nhttp:/s,
  );
  assert.match(readdirSync(join(project, "failures"))[0], /\.html$/);
  const [, seed] = /add --seed (\d+)/.exec(stdout);
  const { result, link } = JSON.parse(run(`${flags} --seed ${seed} --json`).stdout);
  assert.equal(result, "violated");
  assert.ok(stdout.includes(link));
});

test("the page of a failed check does not repeat the report, and its chip fits the header of a turned phone", async (t) => {
  const { link } = JSON.parse(run("forgetful.wasm --nemesis partition --time-limit 5 --json").stdout);
  const { page } = await lab.visit(t, { path: new URL(link).hash, size: { width: 740, height: 360 }, calm: true });
  await choose(page, "forgetful.wasm", await buildGo(FORGETFUL));
  await pressRun(page);
  const words = page.locator(".chip-words", { hasText: "Violated: Every value everywhere" });
  await words.waitFor();
  assert.doesNotMatch(await page.locator("body").innerText(), /Test failed/);
  assert.ok((await boxOf(words)).height < 30, "it has at most two lines");
});

test("with retries it passes all of Maelstrom's faults, which spare the clients, but no kill", () => {
  const flags = "retrying.wasm -w broadcast --time-limit 5 --test-count 3 --rate 10 --concurrency 1n";
  expect(`${flags} --nemesis all --topology line --latency 10 --latency-dist exponential`, 0, /All 3 seeds pass/);
  expect(`${flags} --nemesis partition --availability total --node-count 3`, 0, /on 3 servers.*All 3 seeds pass/s);
  expect("silent.wasm --nemesis partition -w echo --time-limit 2 --test-count 2", 0, /All 2 seeds pass.*No fault met/s);
  expect(`${flags} --nemesis kill`, 1, /values-spread/);
});

test("fresh seeds give one verdict, with the flags that repeat them", () => {
  const flags = "retrying.wasm --seed fresh --test-count 2 --time-limit 1";
  const { text } = expect(flags, 0, /All 2 seeds pass\..* add --seed (\d+) --test-count 2\.\nFresh seeds begin at \1\./);
  assert.doesNotMatch(text, /passed in|NETSPLIT|of own/);
  assert.deepEqual(JSON.parse(run(`${flags} --json`).stdout), { result: "passes", seeds: 2 });
});

test("a Rust file gets all faults", () => {
  expect(EXAMPLE, 1, /`linearizable` failed/);
  expect(`${EXAMPLE} -w echo`, 2, /answers the workload lin-kv/);
});

test("a program that crashes or never replies does not pass", () => {
  expect("panics.wasm --log-stderr", 2, /panic: no reads \(main.go:\d+\).*n\d {2}\S+ \S+ no reads/s);
  assert.notEqual(run("mute.wasm --time-limit 2").status, 0);
});

test("a wrong call says why", () => {
  expect("missing.wasm", 2, /no such file/);
  expect("retrying.wasm --node-count 25", 2, /at most 9 servers.*netsplit test/);
  expect("retrying.wasm --rate fast", 2, /--rate takes a number/);
  expect("retrying.wasm --nemesis fire", 2, /no fault `fire`/);
  expect("retrying.wasm -w gossip", 2, /gossip.*broadcast/s);
  expect("retrying.wasm --nodes n1,n2", 2, /Use --node-count/);
  expect("retrying.wasm --fast", 2, /Usage/);
});
