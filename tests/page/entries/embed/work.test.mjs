// Saved work has what the reader did, and nothing of the assignment.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT } from "../../support/harness.mjs";
import { headless } from "../../support/headless.mjs";
import { importFromPage } from "../../support/in-node.mjs";

const { Lab, readScenario } = await headless();
const { planOf, runOf, startOf } = await importFromPage(["entries/embed/work.ts"]);

const LESSON = readFileSync(join(ROOT, "examples/mkdocs/docs/raft/two-crashes.toml"), "utf8");

/**
 * What `read` gives for a run, as it comes back from storage.
 * @param {object} source
 * @param {(lab: Lab) => unknown} read
 */
function from(source, read) {
  const { value: lab, error } = Lab.open(source);
  assert.ok(lab, error?.message);
  const text = JSON.stringify(read(lab));
  lab.free();
  return JSON.parse(text);
}

/** @param {string} lesson */
const startOfFile = (lesson) => from({ plan: readScenario("lesson.toml", lesson).value.plan }, startOf);

test("the run with a lesson's fix resumes, but not in another lesson", () => {
  const scenario = "lock/pause-unfenced";
  const start = from({ scenario }, startOf);
  const plan = from({ scenario }, (lab) => lab.fixPlan());
  const run = from({ scenario, plan }, (lab) => runOf(lab, start));
  assert.ok(from({ scenario, plan: planOf(run, start) }, (lab) => lab.lessonParts().is_fix));
  assert.equal(planOf(run, from({ scenario: "lock/play" }, startOf)), null);
});

test("a challenge's actions resume, and still solve it", async () => {
  const scenario = "raft/challenge-lost-entry";
  const start = from({ scenario }, startOf);
  const { value: played } = Lab.open({ scenario });
  const solution = [
    [500_000, { crash: 2 }],
    [1_400_000, { crash: 0 }],
    [1_400_000, { crash: 1 }],
    [1_500_000, { restart: { node: 1, empty: true } }],
    [1_500_000, { restart: { node: 2, empty: false } }],
  ];
  for (const [at_us, action] of solution) {
    await played.seekTime(at_us);
    assert.equal(played.act(action).error, undefined);
  }
  await played.seekTime(3_000_000);
  const run = runOf(played, start);

  const { value: resumed } = Lab.open({ scenario, plan: planOf(run, start) });
  await resumed.seekEvent(run.event);
  assert.deepEqual([resumed.challenge().status, resumed.fingerprint()], ["solved", played.fingerprint()]);
  played.free();
  resumed.free();
});

test("a corrected text keeps the reader's changes, and a corrected plan only the actions", () => {
  const start = startOfFile(LESSON);
  const run = from({ plan: { ...start.plan, seed: 77 }, steps: true }, (lab) => runOf(lab, start));
  assert.deepEqual([run.changes, run.actions.length], [{ seed: 77 }, 3]);

  const retitled = startOfFile(LESSON.replace("Two crashes", "No majority"));
  assert.deepEqual(planOf(run, retitled), { ...retitled.plan, seed: 77, interventions: run.actions });
  const larger = startOfFile(LESSON.replace("servers = 3", "servers = 4"));
  assert.deepEqual(planOf(run, larger), { ...larger.plan, interventions: run.actions });
});
