// The Lab's calls that move and sweep an action, in this process.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { unwrap } from "../../../../npm/unwrap.js";
import { DIST } from "../../support/harness.mjs";

const glue = await readFile(join(DIST, "netsplit.js"));
const { initSync, Lab } = await import(`data:text/javascript;base64,${glue.toString("base64")}`);
initSync({ module: await readFile(join(DIST, "netsplit_bg.wasm")) });

const withSteps = (scenario) => Lab.open({ scenario, steps: true }).value;

test("the manual's example of a sweep prints what its comments say", async () => {
  const manual = await readFile(new URL("../../../../docs/reference/javascript.md", import.meta.url), "utf8");
  const [, example] = /## Moving an action\n[\s\S]*?```js\n([\s\S]*?)```/.exec(manual);
  const source = `export default async (Lab, unwrap, console) => {\n${example.split("await init();")[1]}}`;
  const { default: run } = await import(`data:text/javascript,${encodeURIComponent(source)}`);
  const printed = [];
  await run(Lab, unwrap, { log: (line) => printed.push(line) });
  assert.equal(printed.length, 2);
  assert.deepEqual(
    printed,
    [...example.matchAll(/console\.log.*\/\/ (.*)/g)].map(([, said]) => said),
  );
});

test("a sweep reports partial results over its whole range, and a signal cancels it", async () => {
  const lab = withSteps("raft/far-behind");
  const { ids, from_us, to_us } = lab.movable()[1];
  const stop = new AbortController();
  const seen = [];
  const onProgress = (partial) => {
    seen.push([partial.done, partial.stretches[0].from_us, partial.stretches.at(-1).to_us]);
    stop.abort();
  };
  const result = await lab.sweep(ids, { samples: 4096, signal: stop.signal, onProgress });
  assert.equal(result.error?.code, "aborted");
  assert.deepEqual(seen, [[false, from_us, to_us]]);
  assert.equal(lab.branches().length, 1);
  lab.free();
});

test("bad arguments give errors and change nothing", async () => {
  const lab = withSteps("raft/far-behind");
  const plan = lab.plan();
  const results = await Promise.all([
    lab.moveAction([7], 600_000),
    lab.moveAction("all", 600_000),
    lab.previewMove([1], -1),
    lab.sweep([1], { samples: 0.5 }),
    lab.sweep([1], { onProgress: 3 }),
  ]);
  assert.deepEqual(
    results.map(({ error }) => error?.code),
    ["not-movable", "bad-data", "bad-number", "bad-number", "bad-data"],
  );
  assert.deepEqual(lab.plan(), plan);
  lab.free();
});
