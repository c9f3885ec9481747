// A worker thread, which answers the requests of pool.js.

import { parentPort, workerData } from "node:worker_threads";
import { Lab, linkOf, loadEngine } from "../netsplit.js";
import { need } from "./exercise.js";

export async function serve() {
  await loadEngine();
  const lab = need(Lab.open(workerData));
  parentPort.on("message", async ({ code, firstSeed, test, seed }) => {
    const result = test === undefined ? await lab.testCode(code, { firstSeed }) : await shortestFailure(lab, code, test, seed);
    parentPort.postMessage(need(result));
  });
}

/** The shortest run that fails a test: its link, and its own reason, which may name other values and nodes. */
async function shortestFailure(lab, code, test, seed) {
  const { plan, event, reason, line, error } = need(await lab.shortestFailure(code, test, seed));
  const run = need(Lab.open({ ...workerData, plan }));
  need(await run.seekEvent(event));
  const link = need(await linkOf(run));
  run.free();
  return { ok: true, value: { reason, line, error, link } };
}
