// The explorer's calls of the Lab, in this process.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { DIST } from "../../support/harness.mjs";

const glue = await readFile(join(DIST, "netsplit.js"));
const { initSync, Lab, Searcher, readScenario } = await import(`data:text/javascript;base64,${glue.toString("base64")}`);
initSync({ module: await readFile(join(DIST, "netsplit_bg.wasm")) });

function ok(result) {
  assert.ok(result.ok, JSON.stringify(result.error));
  return result.value;
}

/** Three Raft servers without pre-vote that forget their votes. */
function forgetful() {
  const plan = ok(Lab.open({ system: "raft" })).planFor(3, 0);
  return ok(Lab.open({ plan: { ...plan, mutants: ["no_persist_vote"], settings: [{ name: "pre_vote", value: 0 }] } }));
}

const TWO_LEADERS = { method: "systematic", property: "election-safety", terms: 1 };
const isViolated = (lab) =>
  lab.verdicts().some(({ property, status }) => property === "election-safety" && status === "violated");

async function ended(lab, options) {
  const search = ok(lab.explore(options));
  ok(await search.run());
  return search;
}

test("a bad option is an error that names it", async () => {
  const lab = forgetful();
  for (const [options, code, place] of [
    [7, "bad-data", "options"],
    [{ method: "clever" }, "bad-choice", "options.method"],
    [{ from: "end" }, "bad-choice", "options.from"],
    [{ property: "beauty" }, "bad-choice", "options.property"],
    [{ until: 3 }, "bad-text", "options.until"],
    [{ until: "1 server with rolle = leader" }, "bad-predicate", "options.until"],
    [{ until: "S5.role = leader" }, "bad-predicate", "options.until"],
    [{ until: "at 1 s", property: "election-safety" }, "conflicting-options", "options.until"],
    [{ depth: 0 }, "bad-number", "options.depth"],
    [{ crashes: -1 }, "bad-number", "options.crashes"],
    [{ losses: 0.5 }, "bad-number", "options.losses"],
    [{ terms: "1" }, "bad-number", "options.terms"],
    [{ states: 5_000_001 }, "bad-number", "options.states"],
    [{ symmetry: 1 }, "bad-choice", "options.symmetry"],
    [{ seed: "x" }, "bad-number", "options.seed"],
    [{ seeds: 0 }, "bad-number", "options.seeds"],
    [{ servers: 0 }, "bad-number", "options.servers"],
    [{ servers: 5, from: "cursor" }, "conflicting-options", "options.servers"],
    [{ varies: true, from: "cursor" }, "conflicting-options", "options.varies"],
  ]) {
    const { error } = lab.explore(options);
    assert.deepEqual([error?.code, error?.place.split(":")[0]], [code, place], JSON.stringify(options));
    assert.doesNotMatch(error.message, /[{}]/);
  }
});

test("a run offers only the bounds that it has", () => {
  const { servers, sizes, epoch } = forgetful().explorable();
  assert.deepEqual([servers, sizes, epoch], [3, [2, 3, 4, 5, 6, 7], "term"]);
  assert.equal(ok(Lab.open({ system: "clock" })).explorable().epoch, null);
  const derived = ok(Lab.open({ system: "bus" }));
  assert.deepEqual(derived.explorable().sizes, []);
  assert.equal(derived.explore({ servers: 2 }).error.code, "fixed-size");
});

test("a finding opens as a branch, a link and a scenario file", async () => {
  const lab = forgetful();
  const search = await ended(lab, TWO_LEADERS);
  assert.equal(search.progress().end, "found");
  assert.ok(search.isBranch());
  const { branch, event } = ok(await search.branch());
  assert.equal(event, ok(search.finding()).steps.at(-1).event);
  ok(lab.switchBranch(branch));
  ok(await lab.seekEvent(event - 1));
  assert.ok(!isViolated(lab));
  ok(await lab.seekEvent(event));
  assert.ok(isViolated(lab));
  assert.match(lab.branches().at(-1).name, /Election Safety/);
  assert.equal(ok(await search.branch()).branch, branch, "the current branch has the finding already");
  assert.equal(lab.explore({ ...TWO_LEADERS, from: "cursor" }).error.code, "already-violated");

  const own = ok(search.open());
  const linked = ok(Lab.open({ link: ok(own.link()) }));
  ok(await linked.arrive());
  const filed = ok(Lab.open({ plan: ok(readScenario("found.toml", ok(own.scenarioFile()))).plan }));
  ok(await filed.seekEvent(event));
  for (const other of [own, linked, filed]) assert.equal(other.fingerprint(), lab.fingerprint());
});

test("a search from the start drops the user's actions, and one from the cursor keeps them", async () => {
  const lab = forgetful();
  ok(await lab.seekTime(1_000));
  ok(lab.act({ crash: 2 }));
  const crashes = async (from) => {
    const search = await ended(lab, { method: "systematic", from, crashes: 0, until: "1 server with role = leader" });
    return ok(search.open())
      .plan()
      .interventions.filter(({ action }) => action.crash === 2).length;
  };
  assert.deepEqual([await crashes("start"), await crashes("cursor")], [0, 1]);
});

test("a finding with another size, or in a pair, is a run of its own", async () => {
  const options = { method: "systematic", until: "1 server with role = candidate" };
  const resized = await ended(forgetful(), { ...options, servers: 2 });
  assert.ok(!resized.isBranch());
  assert.equal((await resized.branch()).error.code, "other-run");
  assert.equal(ok(resized.open()).plan().cluster.servers, 2);

  const plan = forgetful().plan();
  const pair = ok(Lab.open({ plan: { ...plan, mutants: [], second: { settings: plan.settings, mutants: plan.mutants } } }));
  ok(pair.setFocus("second"));
  const focused = await ended(pair, options);
  assert.ok(!focused.isBranch());
  const { second, mutants } = ok(focused.open()).plan();
  assert.deepEqual([second, mutants], [undefined, ["no_persist_vote"]]);
});

test("a search ends at its bounds without a finding", async () => {
  for (const [options, end] of [
    [{ ...TWO_LEADERS, depth: 1 }, "depth"],
    [{ ...TWO_LEADERS, states: 20 }, "memory"],
    [{ until: "4 servers with role = leader", seeds: 1 }, "seeds"],
  ]) {
    const search = await ended(forgetful(), options);
    assert.equal(search.progress().end, end);
    assert.deepEqual([search.finding().error.code, search.open().error.code], ["no-finding", "no-finding"]);
  }
});

test("lost tasks, repeated reports and a stop do not change the result", async () => {
  const options = { ...TWO_LEADERS, depth: 6 };
  const whole = await ended(forgetful(), options);
  const search = ok(forgetful().explore(options));
  const searcher = ok(Searcher.open(ok(search.query())));
  for (let n = 0; n < 4; n++) {
    const lost = search.nextTask();
    search.recall();
    assert.deepEqual(search.nextTask(), lost);
    const report = ok(await searcher.run(lost));
    assert.deepEqual([ok(search.report(report)), ok(search.report(report))], [false, false]);
  }
  search.nextTask();
  assert.equal((await search.run({ signal: AbortSignal.abort() })).error.code, "aborted");
  assert.deepEqual(ok(await search.run()), whole.progress());
});

test("damaged bytes, those of another search, and calls after free are errors", async () => {
  const [search, other] = [6, 7].map((depth) => ok(forgetful().explore({ ...TWO_LEADERS, depth })));
  const [query, task] = [ok(search.query()), search.nextTask()];
  const searcher = ok(Searcher.open(query));
  const report = ok(await searcher.run(task));
  for (const bad of [undefined, "text", new Uint8Array(), report.slice(1)]) {
    for (const result of [Searcher.open(bad), await searcher.run(bad), search.report(bad)])
      assert.equal(result.error.code, "bad-data");
  }
  for (const result of [other.report(report), search.report(task), await searcher.run(other.nextTask())])
    assert.equal(result.error.code, "bad-data");
  search.free();
  searcher.free();
  for (const result of [search.report(report), await search.run(), search.finding(), await searcher.run(task)])
    assert.equal(result.error.code, "freed");
  assert.deepEqual([search.nextTask(), search.progress()], [null, null]);
});
