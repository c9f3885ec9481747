// The four stages of Raft, judged and drawn by the npm package.
import assert from "node:assert/strict";
import { test } from "node:test";
import { headless } from "../support/headless.mjs";
import { assertMutantsFail, judge } from "../support/mutants.mjs";
import { BUGS } from "../support/raft-bugs.mjs";
import { solution } from "../support/solutions.mjs";

const { Lab, scenarios } = await headless();

const DESIGNS = ["calls", "ticks"];
/** For each stage, the text in the picture of its own run, and the first failure of its starting code. */
const STAGES = {
  election: { drawn: /do not agree on one leader/, start: "No faults: leader-elected" },
  log: { drawn: /acknowledges a write that is not committed/, start: "No faults: commit-before-reply" },
  persistence: { drawn: /forgot that it was in term 1/, start: "All restart: monotonic-term" },
  store: { drawn: /Linearizability is violated/, start: "No faults: linearizable" },
};

function open(t, stage, plan) {
  const { value: lab, error } = Lab.open({ scenario: `own/raft-${stage}`, plan });
  assert.ok(lab, error?.message);
  t.after(() => lab.free());
  return lab;
}

const withCode = (plan, code) => ({ ...plan, design: JSON.stringify({ ...JSON.parse(plan.design), code }) });

/** The verdicts that do not pass at the end of the run. */
async function notPassed(lab) {
  await lab.seekTime(lab.scenario().end_us);
  return lab.verdicts().filter(({ status }) => status !== "holds");
}

function drawnText(lab) {
  const svg = lab.svg(lab.scenario().view, { width: 580, height: 480 }).value;
  return Array.from(svg.matchAll(/<text[^>]*>([^<]*)/g), ([, text]) => text).join(" ");
}

for (const [n, [stage, { drawn, start }]] of Object.entries(STAGES).entries()) {
  const previous = Object.keys(STAGES)[n - 1];

  test(`${stage}: the picture shows the starting code's failure, and a solution survives that run`, async (t) => {
    const lab = open(t, stage);
    await notPassed(lab);
    assert.match(drawnText(lab), drawn);
    assert.equal((await judge(lab, lab.exercise().code)).text, start);
    assert.deepEqual(await notPassed(open(t, stage, withCode(lab.plan(), solution("raft/calls")))), []);
  });

  test(`${stage}: the task links to lessons that exist, and its starting code solves the previous stage`, async (t) => {
    const { code, rules, continues } = open(t, stage).exercise();
    const [ids, links] = [scenarios().map(({ id }) => id), rules.join().match(/(?<=\]\(#)[^)]+/g)];
    for (const id of links) assert.ok(ids.includes(id), id);
    assert.doesNotMatch(code, /.{73}/, "each line fits the editor");
    assert.equal(continues, previous ? `own/raft-${previous}` : null);
    if (previous) assert.equal((await judge(open(t, previous), code)).text, "passed");
  });

  test(`${stage}: both designs pass`, async (t) => {
    const lab = open(t, stage);
    for (const design of DESIGNS) assert.equal((await judge(lab, solution(`raft/${design}`))).text, "passed", design);
  });

  for (const [name, bug] of Object.entries(BUGS[stage]))
    test(`${stage}: a Raft fails if ${name}`, async (t) => {
      for (const design of DESIGNS.filter((design) => bug[design]))
        assert.match((await judge(open(t, stage), solution(`raft/${design}`, ...bug[design]))).text, bug.fails, design);
    });
}

test("an empty or an invented state fails", async (t) => {
  const shown = (fields) => solution("raft/calls", ["role, term, vote, commit, log }", `role, term, vote, ${fields} }`]);
  for (const [stage, code, property] of [
    ["election", "", "raft-state"],
    [
      "election",
      'node.show(() => ({ role: node.id === "n0" ? "leader" : "follower", term: 1, vote: "n0" }));',
      "elected-by-majority",
    ],
    ["log", shown("commit: 0, log: []"), "commit-before-reply"],
    ["log", shown("commit, log: log.map(({ term }) => ({ term }))"), "commit-before-reply"],
    ["log", shown("commit, log: log.slice(0, commit)"), "electable-complete"],
    ["store", shown("commit: 1, log: [{ term: 1, values: Array.from({ length: 999 }, (_, n) => n) }]"), "electable-complete"],
  ])
    assert.equal((await judge(open(t, stage), code)).property, property, code.slice(-120));
});

test("without any one await or save, the solution fails the stage with restarts", (t) =>
  assertMutantsFail(open(t, "persistence"), solution("raft/calls")));

test("an aimed failure shrinks to a run that the Log view tells, with lines, and that a solution survives", async (t) => {
  const [lab, code] = [open(t, "log"), solution("raft/calls", ...BUGS.log["it commits old terms"].calls)];
  const { index, seed } = await judge(lab, code);
  const { plan, at_us } = (await lab.shortestFailure(code, index, seed)).value;
  const run = open(t, "log", plan);
  await run.seekTime(at_us);
  const { property, title, steps } = run.programFailure();
  assert.deepEqual([run.scenario().view, property], ["log", "electable-complete"]);
  assert.ok(drawnText(run).includes(title) && steps.every(({ line }) => line > 0), title);
  const solved = await notPassed(open(t, "log", withCode(plan, solution("raft/calls"))));
  assert.ok(solved.every(({ status }) => status !== "violated"));
});

test("the link of a failure opens in its exercise, although the test has requests or servers of its own", async (t) => {
  for (const [stage, code] of [
    ["store", open(t, "store").exercise().code],
    ["log", solution("raft/calls", ...BUGS.log["it commits at the first follower's reply"].calls)],
  ]) {
    const lab = open(t, stage);
    const { index, seed } = await judge(lab, code);
    const { plan } = (await lab.shortestFailure(code, index, seed)).value;
    const linked = Lab.open({ link: open(t, stage, plan).link().value }).value;
    t.after(() => linked.free());
    assert.equal(linked.scenario()?.id, `own/raft-${stage}`);
  }
});
