// Grades every .js file in a folder. After `make package` and `npm install`:
//   node grade.mjs own/echo solutions
// The exercise is a built-in id or a scenario file. Append a failure's link to the lab's URL to watch its shortest run.
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isMainThread, parentPort, Worker, workerData } from "node:worker_threads";
import { Lab, linkOf, loadEngine, readScenario } from "netsplit";

/** The engine does not count time in built-in functions, so each solution runs in a worker that can be stopped. */
const SECONDS_MAX = 120;

if (isMainThread) await gradeFolder(...process.argv.slice(2)).catch(refuse);
else parentPort.postMessage(await grade(workerData));

async function gradeFolder(exercise, folder) {
  if (!folder) throw new Error("usage: node grade.mjs EXERCISE FOLDER");
  await loadEngine();
  const source = exercise.endsWith(".toml") ? { plan: readPlan(exercise) } : { scenario: exercise };
  if (!need(Lab.open(source)).exercise()?.tests.length) throw new Error(`${exercise} has no tests`);
  const files = readdirSync(folder).filter((file) => file.endsWith(".js"));
  for (const file of files.sort()) console.log(`${file}: ${await gradeInWorker(source, join(folder, file))}`);
}

function readPlan(file) {
  const { plan, diagnostics } = need(readScenario(file, readFileSync(file, "utf8")));
  if (!plan) throw new Error(diagnostics.map(({ line, message }) => `${file}:${line}: ${message}`).join("\n"));
  return plan;
}

async function gradeInWorker(source, file) {
  const worker = new Worker(new URL(import.meta.url), { workerData: { source, file } });
  const signal = AbortSignal.timeout(SECONDS_MAX * 1000);
  try {
    const [lines] = await once(worker, "message", { signal });
    // A reason can quote the solution, which must not forge lines of the report.
    return lines.map((line) => line.replace(/\p{Cc}/gu, " ")).join("\n  ");
  } catch (error) {
    return `failed\n  ${signal.aborted ? `stopped after ${SECONDS_MAX} s` : error.message}`;
  } finally {
    await worker.terminate();
  }
}

/** The lines of one solution's report. */
async function grade({ source, file }) {
  await loadEngine();
  const code = readFileSync(file, "utf8");
  const lab = need(Lab.open(source));
  const report = need(await lab.testCode(code));
  const lines = [report.passed ? "passed" : "failed"];
  for (const { name, passed, seeds, failure } of report.tests)
    lines.push(`${name}: ${passed} of ${seeds}${failure ? `. ${failure.reason}` : ""}`);
  if (report.cost) lines.push(report.cost);

  const failed = report.tests.findIndex(({ failure }) => failure);
  if (failed < 0) return lines;
  const { plan, event } = need(await lab.shortestFailure(code, failed, report.tests[failed].failure.seed));
  const shortest = need(Lab.open({ ...source, plan }));
  await shortest.seekEvent(event);
  return [...lines, need(await linkOf(shortest))];
}

function need({ ok, value, error }) {
  if (!ok) throw new Error(error.message);
  return value;
}

function refuse({ message }) {
  console.error(message);
  process.exitCode = 2;
}
