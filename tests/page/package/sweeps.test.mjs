// Long searches in `netsplit/testing`. tests/protocols/programs/sweeps.rs covers the logic that Rust shares.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { installedPackage } from "../support/package.mjs";
import { program } from "../support/program-files.mjs";

let project, simulate, loadProgram;

before(async () => {
  project = await installedPackage();
  const entry = (file) => import(pathToFileURL(join(project, "node_modules/netsplit", file)));
  ({ simulate } = await entry("testing.js"));
  ({ loadProgram } = await entry("netsplit.js"));
});

/**
 * The seeds of a test that passes, and what it prints.
 * @param {import("node:test").TestContext} t
 * @param {string} scenario
 * @param {object} options
 */
async function passed(t, scenario, options) {
  const info = t.mock.method(console, "info", () => {});
  const seeds = [];
  await simulate(scenario, options, (cluster) => void seeds.push(cluster.seed));
  const printed = info.mock.calls.map((call) => call.arguments[0]).join("\n");
  info.mock.restore();
  return { seeds, printed };
}

test("a nightly job runs fresh seeds for its time budget, and prints how to repeat them", async (t) => {
  assert.deepEqual(await passed(t, "clock/play", { firstSeed: 7, seeds: 2 }), { seeds: [7, 8], printed: "" });

  const names = ["NETSPLIT_FIRST_SEED", "NETSPLIT_TIME_BUDGET", "NETSPLIT_SEEDS"];
  t.after(() => names.map((name) => delete process.env[name]));
  Object.assign(process.env, { NETSPLIT_FIRST_SEED: "fresh", NETSPLIT_TIME_BUDGET: "1s" });
  const night = await passed(t, "clock/play", { seeds: 1 });
  assert.ok(night.seeds.length > 1 && night.printed.startsWith(`Fresh seeds of clock/play begin at ${night.seeds[0]}.`));

  delete process.env.NETSPLIT_TIME_BUDGET;
  for (const [, name, value] of night.printed.matchAll(/(NETSPLIT_\w+)=(\d+)/g)) process.env[name] = value;
  assert.deepEqual((await passed(t, "clock/play", { seeds: 1 })).seeds, night.seeds);
});

test("a program file's marks are counted, and can be required", async (t) => {
  const answer = { reached: ["a step"], show: { role: "follower" } };
  await loadProgram("marks.wasm", program({ workload: "election", answer }));
  const options = { file: "marks.wasm", seeds: 2, allow: ["leader-elected", "one-leader"] };
  const { printed } = await passed(t, "own/play", { ...options, mustReach: ["a step"] });
  assert.match(printed, /Reached `a step` in 2 seeds, 6 times\./);
  await assert.rejects(passed(t, "own/play", { ...options, mustReach: ["a stop"] }), /No node reached `a stop`.*`a step`/);

  await loadProgram("marks.wasm", program({ answer: { reached: [7] } }));
  await assert.rejects(passed(t, "own/play", { file: "marks.wasm" }), /An item of `reached` must be a string, but is 7/);
});

test("the report of an endless loop in a program file names the seed, the server and the input", async (t) => {
  await loadProgram("endless.wasm", program({ onN1: "(loop $again (br $again))" }));
  const report = /endless loop.*Seed 4 of .*\nInput of n1: \{.*"start":/s;
  await assert.rejects(passed(t, "own/play", { file: "endless.wasm", firstSeed: 4, seeds: 2 }), report);
});

test("a failure is a file, which the error names", async () => {
  const failureFolder = join(project, "kept");
  const fail = () => assert.fail("<b>bold</b>");
  const { message } = await simulate("raft/play", { failureFolder }, fail).catch((error) => error);
  const [name] = await readdir(failureFolder);
  assert.match(name, /^raft-play-seed-1-\w{8}\.html$/);
  assert.ok(message.trimEnd().endsWith(join("kept", name)), message);
  assert.match(
    await readFile(join(failureFolder, name), "utf8"),
    /<h1>&lt;b&gt;bold.*<a href="http.*Seed 1 of raft\/play.*<svg/s,
  );

  const blocked = simulate("raft/play", { failureFolder: join(failureFolder, name) }, fail);
  await assert.rejects(blocked, /Seed 1 of raft\/play.*This report cannot be written to /s);
});
