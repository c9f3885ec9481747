// The four stages of Raft, judged and drawn by the npm package. NETSPLIT_FIRST_SEED=100 tries other seeds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openPart } from "../../support/exercise-parts.mjs";
import { headless } from "../../support/headless.mjs";
import { assertMutantsFail, judge } from "../../support/mutants.mjs";
import { BUGS, UNADVISED } from "../../support/raft-bugs.mjs";
import { solution } from "../../support/solutions.mjs";

const { Lab, scenarios } = await headless();

const DESIGNS = ["calls", "ticks", "queue"];
const FIRST_SEED = Number(process.env.NETSPLIT_FIRST_SEED ?? 1);
/** For each stage, the text in the picture of its own run, and the first failure of its starting code. */
const STAGES = {
  election: { drawn: /No leader is elected/, start: "No faults: leader-elected" },
  log: { drawn: /acknowledges a write that is not committed/, start: "No faults: commit-before-reply" },
  persistence: { drawn: /forgot that it was in term 1/, start: "All restart: monotonic-term" },
  store: { drawn: /n2 returned x.=.1, but/, start: "No faults: linearizable" },
};

function open(t, stage, plan) {
  const { value: lab, error } = Lab.open({ scenario: `own/raft-${stage}`, plan });
  assert.ok(lab, error?.message);
  t.after(() => lab.free());
  return lab;
}

/** A stage without the tests of earlier ones, which saves time. With a name, it has only that test. */
const openOwn = (t, stage, only) => openPart(t, `raft-${stage}`, { only });

/** The shortest run in which a bug of the design "calls" fails its test. */
async function shortestOf(lab, bug) {
  const index = lab.exercise().tests.findIndex(({ name }) => name === bug.test);
  for (let seed = 1; seed <= lab.exercise().tests[index].seeds; seed++) {
    const { value } = await lab.shortestFailure(solution("raft/calls", ...bug.calls), index, seed);
    if (value) return value;
  }
  assert.fail(`it passes ${bug.test}`);
}

const withCode = (plan, code) => ({ ...plan, design: JSON.stringify({ ...JSON.parse(plan.design), code }) });

/** The verdicts that do not pass at the end of the run. */
async function notPassed(lab) {
  await lab.seekTime(lab.scenario().end_us);
  return lab.verdicts().filter(({ status }) => status !== "holds");
}

function drawnText(lab) {
  const svg = lab.svg(lab.scenario().view, { width: 580, height: 480 }).value;
  return Array.from(svg.matchAll(/<text(?![^>]*aria-hidden)[^>]*>([^<]*)/g), ([, text]) => text).join(" ");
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
    if (previous) assert.equal((await judge(openPart(t, `raft-${previous}`, { oneSeed: true }), code)).text, "passed");
  });

  for (const [name, bug] of Object.entries(BUGS[stage]))
    test(`${stage}: a Raft fails if ${name}`, async (t) => {
      const lab = openOwn(t, stage, bug.test);
      for (const design of DESIGNS.filter((design) => bug[design])) {
        const code = solution(`raft/${design}`, ...bug[design]);
        const { property, reason } = await judge(lab, code, FIRST_SEED);
        // With other seeds, another check or another test may notice it.
        if (FIRST_SEED === 1) assert.match(`${property}: ${reason}`, bug.fails, design);
        else assert.ok(reason ?? (await judge(open(t, stage), code, FIRST_SEED)).reason, design);
      }
    });
}

for (const design of DESIGNS)
  test(`the design "${design}" passes the tests of all stages`, async (t) =>
    assert.deepEqual(await judge(open(t, "store"), solution(`raft/${design}`), FIRST_SEED), { text: "passed" }));

test("a Raft that ignores advice passes the two stages that give it", async (t) => {
  const code = solution("raft/calls", ...Object.values(UNADVISED).flat());
  assert.deepEqual(await judge(open(t, "log"), code), { text: "passed" });
});

test("a new leader may send its whole log", async (t) => {
  const code = solution("raft/calls", ["[log.length + 1, 0]", "[1, 0]"]);
  assert.deepEqual(await judge(openOwn(t, "log"), code), { text: "passed" });
});

test("a timer that restarts at a refused vote fails only in a run that misses the deadline", async (t) => {
  const code = solution("raft/calls", ["const isFree =", "if (body.term === term) resetTimer(); $&"]);
  const lab = openOwn(t, "log", "Only the old leader can win");
  assert.deepEqual(await judge(lab, code), { text: "passed" });
  assert.match((await judge(lab, code, 5000)).reason, /starts no new election.* rule 3 of stage 1/);
});

test("a follower may note its leader as its vote without saving that", async (t) => {
  const code = solution("raft/calls", ['"append", async (body', "$&, src"], ["let index =", "vote ??= src; $&"]);
  assert.deepEqual(await judge(openOwn(t, "persistence", "Voters restart"), code), { text: "passed" });
});

test("a server may refuse one copy of a request and commit the other, and a follower may pass such a refusal on", async (t) => {
  const lab = openOwn(t, "store", "Copies arrive before and after an election");
  assert.deepEqual(await judge(lab, solution("raft/calls")), { text: "passed" });
  const refusesFirst = [
    "=> serve(command)",
    "=> (command.value === 102 && (node.seen = !node.seen) ? error(11) : serve(command))",
  ];
  const forwarding = openOwn(t, "store", "Copies arrive through a follower");
  assert.deepEqual(await judge(forwarding, solution("raft/queue", refusesFirst)), { text: "passed" });
});

test("a follower with a slow clock may take longer to save its entries", async (t) => {
  const code = solution(
    "raft/calls",
    [
      "if (body.entries.length > 0) await save();",
      "if (index > 0 && log[index - 1] !== flushed[index - 1]) return { term, busy: true };",
    ],
    ["if (reply.ok)", "if (reply.busy) return; $&"],
    ["let timer;", "$& let flushed = [];"],
    [
      /$/,
      "setInterval(async () => { const copy = [...log]; if (copy.at(-1) !== flushed.at(-1)) await save(); flushed = copy; }, 150);",
    ],
  );
  assert.deepEqual(await judge(openOwn(t, "store", "Copies arrive two terms later"), code), { text: "passed" });
});

test("the last stage has all earlier tests, and their failures open in it", async (t) => {
  const names = (lab) => lab.exercise().tests.map(({ name }) => name);
  const lab = open(t, "store");
  const earlier = ["election", "log", "persistence"].flatMap((stage, n) =>
    names(openOwn(t, stage)).map((name) => `Stage ${n + 1}: ${name}`),
  );
  assert.deepEqual(names(lab), [...names(openOwn(t, "store")), ...earlier]);

  const bug = BUGS.election["a candidate waits for all replies"];
  const index = names(lab).indexOf(`Stage 1: ${bug.test}`);
  const { plan, at_us, line } = (await lab.shortestFailure(solution("raft/calls", ...bug.calls), index, 1)).value;
  const run = Lab.open({ link: open(t, "store", plan).link().value }).value;
  t.after(() => run.free());
  await run.seekTime(at_us);
  assert.equal(run.scenario().id, "own/raft-store");
  assert.match(run.programFailure().title, /got 3 of 5 votes/);
  assert.equal(line, null, "no line is known to be involved");
});

test("a wrong reply is marked at the handler's function", async (t) => {
  const bug = BUGS.store["the leader reads locally"];
  const code = solution("raft/calls", ...bug.calls);
  const { line } = await judge(openOwn(t, "store", bug.test), code);
  assert.match(code.split("\n")[line - 1], /function serve/);
});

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
  assertMutantsFail(openOwn(t, "persistence"), solution("raft/calls")));

test("an aimed failure shrinks to a run that the Log view tells, with lines, and that a solution survives", async (t) => {
  const { plan, at_us } = await shortestOf(open(t, "log"), BUGS.log["it commits old terms"]);
  const run = open(t, "log", plan);
  await run.seekTime(at_us);
  const { property, title, steps } = run.programFailure();
  assert.deepEqual([run.scenario().view, property], ["log", "electable-complete"]);
  assert.ok(drawnText(run).includes(title) && steps.every(({ line }) => line > 0), title);
  const solved = await notPassed(open(t, "log", withCode(plan, solution("raft/calls"))));
  assert.ok(solved.every(({ status }) => status !== "violated"));
});

test("the link of a failure opens in its exercise, although the test has requests or servers of its own", async (t) => {
  for (const [stage, name] of [
    ["store", "a cas compares on arrival"],
    ["log", "it commits at the first follower's reply"],
  ]) {
    const { plan } = await shortestOf(open(t, stage), BUGS[stage][name]);
    const linked = Lab.open({ link: open(t, stage, plan).link().value }).value;
    t.after(() => linked.free());
    assert.equal(linked.scenario()?.id, `own/raft-${stage}`);
  }
});
