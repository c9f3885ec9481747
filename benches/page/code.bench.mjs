/** The reader's own code in the page: the time from Run to its result, and the time of each exercise's tests. */
import assert from "node:assert/strict";
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { GOSSIP } from "../../tests/page/support/programs.mjs";
import { EXERCISES, solution } from "../../tests/page/support/solutions.mjs";
import { figure } from "./measure.mjs";

const STAGES = ["raft-election", "raft-log", "raft-persistence", "raft-store"];
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

const site = await serve();
const browser = await launch();
try {
  const [first, later] = [[], []];
  for (let visit = 0; visit < 5; visit++) {
    const page = await open("broadcast");
    await lengthen(page);
    first.push(await run(page, GOSSIP));
    for (let n = 0; n < 5; n++) later.push(await run(page, `${GOSSIP}// ${n}`));
    await page.close();
  }
  figure("page: own code, first run", median(first), "ms");
  figure("page: own code, later run", median(later), "ms");

  const tests = [];
  for (const exercise of Object.keys(EXERCISES)) tests.push(await test(exercise, solution(exercise)));
  figure("page: own code, slowest tests", Math.max(...tests), "ms");

  const stages = [];
  for (const stage of STAGES) stages.push(await test(stage, solution("raft/calls")));
  figure("page: own code, slowest tests of Raft", Math.max(...stages), "ms");
  await test("raft-store", solution("raft/queue"), "raft-store with heartbeats of 50 ms");
} finally {
  await browser.close();
  await site.stop();
}

async function open(exercise) {
  const page = await browser.newPage({ viewport: sizes.desktop, serviceWorkers: "block" });
  await page.goto(`${site.url}#own/${exercise}`);
  await page.locator(".exercise-goal").waitFor({ timeout: 60_000 });
  return page;
}

/** Opens the exercise's plan with five requests a second, for a run of 30 s. */
async function lengthen(page) {
  const refused = await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    const plan = app.lab.plan();
    Object.assign(plan.workload.generator, { end_us: 24e6, every_us_min: 100e3, every_us_max: 300e3 });
    return app.runs.openPlan(plan, "broadcast");
  });
  assert.equal(refused, null);
}

/** @returns milliseconds until the end of the run is drawn */
async function run(page, code) {
  const { ms, at_us } = await page.evaluate(async (code) => {
    const { app } = document.querySelector("netsplit-lab");
    const begin = performance.now();
    await app.code.run(code);
    await new Promise(requestAnimationFrame);
    return { ms: performance.now() - begin, at_us: app.lab.cursor().at_us };
  }, code);
  assert.ok(at_us >= 30e6, `the run ended at ${at_us} µs`);
  return ms;
}

/** Tests an exercise's solution in a new tab. @returns milliseconds taken */
async function test(exercise, code, name = exercise) {
  const page = await open(exercise);
  const { ms, report } = await page.evaluate(async (code) => {
    const { app } = document.querySelector("netsplit-lab");
    const begin = performance.now();
    await app.code.allow(code);
    const report = await app.lab.testCode(code);
    return { ms: performance.now() - begin, report };
  }, code);
  await page.close();
  assert.ok(report.value?.passed, JSON.stringify(report));
  figure(`page: own code, tests of ${name}`, ms, "ms");
  return ms;
}
