// The built-in exercises, judged and drawn by the npm package. The other right designs get the first seed of each test,
// or all with NETSPLIT_ALL_SEEDS=1.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { openPart } from "../../support/exercise-parts.mjs";
import { headless } from "../../support/headless.mjs";
import { assertMutantsFail, judge } from "../../support/mutants.mjs";
import { BUGS } from "../../support/raft-bugs.mjs";
import { EXERCISES, solution } from "../../support/solutions.mjs";

const { Lab, course } = await headless();

/** The fingerprints of the starting code. If the engine changes them, raise `REVISION` in `scripts/site/engine.mjs`. */
const PINNED = {
  "own/echo": "36223677e39e291590bdbbd3da9213c6",
  "own/unique-ids": "793cfd3b1c0fa1b0c9a6ea11564601c7",
  "own/broadcast": "cd193c4a7eee1c3ae019360bfe52633b",
  "own/counter": "f0804cf74c6ed9896a3fd54cf8835f42",
  "own/register": "bd9915adc545a5a31c035d211950d106",
  "own/election": "5e88a5242b0565a3c6df5a6156b5a2a0",
  "own/lock": "215e69f9ae9baf28b6424c1e772dc619",
  "own/replicated-log": "bc74bf7cd411ed207a998e4121efe904",
};

function need({ ok, value, error }) {
  assert.ok(ok, error?.message);
  return value;
}

function open(t, options) {
  const lab = need(Lab.open(options));
  t.after(() => lab.free());
  return lab;
}

/** The properties with a status at the end of the run. */
async function atEnd(lab, status) {
  await lab.seekTime(lab.scenario().end_us);
  return lab.verdicts().flatMap((verdict) => (verdict.status === status ? verdict.property : []));
}

function drawnText(lab) {
  const svg = need(lab.svg(lab.scenario().view, { width: 580, height: 480 }));
  return Array.from(svg.matchAll(/<text(?![^>]*aria-hidden)[^>]*>([^<]*)/g), ([, text]) => text).join(" ");
}

test("every exercise of the track is tested, here or as a stage of Raft", () => {
  const ids = [...Object.keys(EXERCISES), ...Object.keys(BUGS).map((stage) => `raft-${stage}`)].map((name) => `own/${name}`);
  assert.deepEqual(course().tracks.find(({ id }) => id === "code").lessons, ids);
});

test("the manual's node passes the exercise that it names", async (t) => {
  const manual = await readFile(new URL("../../../../docs/systems/own.md", import.meta.url), "utf8");
  const [, scenario, code] = /`(own\/[\w-]+)`[^`]*```js\n(.*?)```/s.exec(manual);
  assert.equal((await judge(open(t, { scenario }), code)).text, "passed");
});

for (const [name, { drawn, start, empty = /^No faults: code-runs/, wrong, others = [], harmless }] of Object.entries(EXERCISES)) {
  const scenario = `own/${name}`;
  const solved = (t, plan) =>
    open(t, { scenario, plan: { ...plan, design: JSON.stringify({ ...JSON.parse(plan.design), code: solution(name) }) } });

  test(`${scenario}: the picture shows the starting code's failure, and the solution survives that run`, async (t) => {
    const lab = open(t, { scenario });
    assert.equal(lab.exercise().hints.length, 3);
    assert.doesNotMatch(lab.exercise().code, /.{61}/, "each line fits the editor");
    assert.notDeepEqual(await atEnd(lab, "violated"), []);
    assert.equal(lab.fingerprint(), PINNED[scenario]);
    assert.match(drawnText(lab), drawn);
    assert.equal((await atEnd(solved(t, lab.plan()), "holds")).length, lab.verdicts().length);
  });

  test(`${scenario}: the starting code fails a test, and the solution survives its shortest run`, async (t) => {
    const lab = open(t, { scenario });
    const { code } = lab.exercise();
    const { index, seed, property, text } = await judge(lab, code);
    assert.match(text, start);
    const { plan } = need(await lab.shortestFailure(code, index, seed));
    assert.ok((await atEnd(open(t, { scenario, plan }), "violated")).includes(property));
    assert.deepEqual(await atEnd(solved(t, plan), "violated"), []);
  });

  test(`${scenario}: correct code passes`, async (t) => {
    assert.equal((await judge(open(t, { scenario }), solution(name))).text, "passed");
    const lab = openPart(t, name, { oneSeed: !process.env.NETSPLIT_ALL_SEEDS });
    for (const code of others) assert.equal((await judge(lab, code)).text, "passed", code);
  });

  test(`${scenario}: empty or wrong code fails for the intended reason, and wrong code at a line`, async (t) => {
    const lab = open(t, { scenario });
    assert.match((await judge(lab, "")).text, empty);
    for (const [code, expected] of wrong) {
      const [only, property] = expected.split(": ");
      // The limit of messages applies to the average of all tests.
      const { text, line } = await judge(property === "few-messages" ? lab : openPart(t, name, { only }), code);
      // No line is known to be involved in a missing or needless election.
      assert.deepEqual([text, line > 0], [expected, !/leader-(elected|stays)/.test(expected)], code);
    }
  });

  test(`${scenario}: the solution fails without any one await or save`, (t) =>
    assertMutantsFail(openPart(t, name, { reversed: true }), solution(name), harmless));
}

test("a failure has its error's text and line, and a missing reply the line of its handler", async (t) => {
  const lab = open(t, { scenario: "own/echo" });
  const thrown = await judge(lab, 'node.on("echo", () => {\n  throw new Error("no echo");\n});');
  assert.deepEqual([thrown.property, thrown.error, thrown.line], ["code-runs", "Error: no echo", 2]);
  const silent = await judge(lab, '// It answers "echo".\n\nnode.on("echo", () => new Promise(() => {}));');
  assert.deepEqual([silent.property, silent.error, silent.line], ["enough-succeed", null, 3]);
  assert.match(silent.reason, /^n\d never replies/);
});

test("a mutant that passes must be listed, and a listed one must exist and pass", async (t) => {
  const [lab, code] = [open(t, { scenario: "own/echo" }), `await 0;\n${solution("echo")}`];
  const harmless = { "no await: await 0;": "Nothing depends on it." };
  await assertMutantsFail(lab, code, harmless);
  await assert.rejects(assertMutantsFail(lab, code));
  await assert.rejects(assertMutantsFail(lab, solution("echo"), harmless));
});
