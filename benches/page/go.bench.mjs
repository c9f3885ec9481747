// A Go broadcast with retries in Node: the time to load it, and its speed on five servers at ten requests a second, in CPU time.
import assert from "node:assert/strict";
import { buildGo, RETRYING } from "../../tests/page/support/go.mjs";
import { headless } from "../../tests/page/support/headless.mjs";
import { figure } from "./measure.mjs";

const PLAYED_S = 25;
const RATE = 10;

const { Lab, loadProgram, unwrap } = await headless();
const bytes = await buildGo(RETRYING);

/** The time of all threads, including those that compile. @param {() => Promise<unknown>} work */
async function cpuMs(work) {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e3;
}

let plan;
figure("page: Go file, loading", await cpuMs(async () => (plan = await loadProgram("node.wasm", bytes))), "ms");

const every_us = (plan.cluster.clients * 1e6) / RATE;
Object.assign(plan.workload.generator, { every_us_min: every_us / 2, every_us_max: every_us * 1.5 });
for (const [seed, name] of ["first run", "second run"].entries()) {
  const lab = unwrap(Lab.open({ plan: { ...plan, seed: String(seed) } }));
  figure(`page: Go file, ${name}`, (PLAYED_S * 1e3) / (await cpuMs(() => lab.seekTime(PLAYED_S * 1e6))), "times real time");
  assert.deepEqual([lab.program().servers, lab.programErrors()], [5, []]);
  lab.free();
}
