// The playground's controls through the Lab, without a browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { headless } from "../../support/headless.mjs";

const { Lab } = await headless();

test("a changed playground starts clean, and stays one as a link and as a saved run", () => {
  const { value: first } = Lab.open({ scenario: "raft/play" });
  assert.ok(first.act({ crash: 0 }).ok);
  const { value: plan } = first.playgroundPlan("size", 0);
  assert.deepEqual([plan.cluster.servers, plan.interventions], [3, []]);
  const { value: lab } = Lab.open({ scenario: "raft/play", plan });
  for (const source of [{ link: lab.link().value }, { plan: lab.plan() }]) {
    const { value: again } = Lab.open(source);
    assert.equal(again.playground().controls[0].value, "3");
    assert.equal(again.cursor().speed, first.cursor().speed);
    assert.equal(again.story(), null);
  }
});

test("playgroundPlan refuses an unknown control, an unknown option and a run that is no playground", () => {
  const { value: lab } = Lab.open({ system: "raft", free_play: true });
  assert.deepEqual(lab.kind().introduction.suggestions, lab.playground().questions);
  assert.equal(lab.playgroundPlan("color", 0).error.code, "bad-choice");
  assert.equal(lab.playgroundPlan("traffic", 2).error.code, "bad-number");
  const { value: own } = Lab.open({ system: "own", free_play: true });
  assert.equal(own.playgroundPlan().error.code, "no-playground");
  assert.equal(own.kind().introduction.suggestions.length, 3);
});
