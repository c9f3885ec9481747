// A program file's seed runs lean until something needs its past. It must be the run that its link opens.
import assert from "node:assert/strict";
import { join } from "node:path";
import { before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { buildGo, FORGETFUL, RETRYING } from "../support/go.mjs";
import { installedPackage } from "../support/package.mjs";
import { EXAMPLE, example, program } from "../support/program-files.mjs";

/** @typedef {import("../../../npm/testing.js").Cluster} Cluster */

let simulate, loadProgram, openLink, setProgramFile, unwrap;

before(async () => {
  const project = await installedPackage();
  const entry = (/** @type {string} */ file) => import(pathToFileURL(join(project, "node_modules/netsplit", file)));
  ({ simulate } = await entry("testing.js"));
  ({ loadProgram, openLink, setProgramFile, unwrap } = await entry("netsplit.js"));
  await loadProgram(EXAMPLE, await example());
  await loadProgram("retrying.wasm", await buildGo(RETRYING));
  await loadProgram("forgetful.wasm", await buildGo(FORGETFUL));
  await loadProgram("traps.wasm", program({ onN1: "(unreachable)" }));
});

/** Acts, waits and reads in many ways, and returns all results. @param {Cluster} cluster */
async function exercise(cluster) {
  cluster.pause("n1");
  await cluster.run("300 ms");
  cluster.resume("n1");
  const results = [await cluster.nemesis("4 s")];
  for (const condition of ["service = up", "3 new operations ok"]) results.push(await cluster.within("10 s", condition));
  return [...results, await cluster.ask("read x"), cluster.all("server"), cluster.service()];
}

/** The results of `exercise` and the link, with its fingerprints. The example has a bug. @param {string} file */
async function transcript(file, { isRecorded = false } = {}) {
  const results = [];
  await simulate("own/play", { file, seeds: 2, allow: ["linearizable"] }, async (/** @type {Cluster} */ cluster) => {
    if (isRecorded) assert.ok(cluster.lab);
    results.push(await exercise(cluster), cluster.link());
    const opened = unwrap(await openLink(cluster.link()));
    assert.equal(cluster.lab.fingerprint(), opened.fingerprint());
    assert.deepEqual(cluster.lab.programLog(), opened.programLog());
    opened.free();
  });
  return results;
}

/** The message with which random faults fail a file. @param {string} file */
async function report(file, { isRecorded = false } = {}) {
  const passed = simulate("own/play", { file, seeds: 10 }, async (/** @type {Cluster} */ cluster) => {
    if (isRecorded) assert.ok(cluster.lab);
    await cluster.nemesis("5 s");
  });
  return passed.then(
    () => assert.fail("the test passed"),
    (/** @type {Error} */ error) => error.message,
  );
}

test("a lean run, a recorded run and the link's run are the same", async () => {
  for (const file of [EXAMPLE, "retrying.wasm"])
    assert.deepEqual(await transcript(file), await transcript(file, { isRecorded: true }));
});

test("a lean run's failure has the report of a recorded run", async () => {
  const lean = await report("forgetful.wasm");
  assert.match(lean, /^The check `values-spread` failed/);
  assert.equal(lean, await report("forgetful.wasm", { isRecorded: true }));
  assert.match(await report("traps.wasm"), /^The check `code-runs` failed.*#v\d/s);
});

test("a seed is replayed only when the test needs its past, and must then repeat itself", async () => {
  let starts = 0;
  let isRepeatable = true;
  const answer = (/** @type {string} */ input) => {
    if (JSON.parse(input).describe) return JSON.stringify({ version: 1, workload: "none", servers: 3 });
    if (!JSON.parse(input).start) return "{}";
    starts++;
    return JSON.stringify({ wake_us: isRepeatable ? 1000 : 1000 * starts });
  };
  setProgramFile("counts.wasm", { start: () => ({ answer, free() {} }) });
  /** @param {(cluster: Cluster) => unknown} look */
  const startsWith = async (look) => {
    starts = 0;
    await simulate("own/play", { file: "counts.wasm" }, async (/** @type {Cluster} */ cluster) => {
      await cluster.run("1 s");
      look(cluster);
    });
    return starts;
  };
  assert.equal(await startsWith(() => {}), 3);
  assert.equal(await startsWith((cluster) => [cluster.lab, cluster.link(), cluster.lab]), 6);
  isRepeatable = false;
  await assert.rejects(
    startsWith(() => assert.fail("mine")),
    /mine\s+The node is not deterministic/,
  );
});
