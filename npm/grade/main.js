#!/usr/bin/env node
// The command `netsplit-grade`. scripts/npm/package.mjs bundles this folder into `grade.js`, which is also the script of its workers.

import { randomInt } from "node:crypto";
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { isMainThread } from "node:worker_threads";
import { csvOf } from "./csv.js";
import { reserve, save } from "./csv-file.js";
import { openExercise } from "./exercise.js";
import { entriesOf } from "./files.js";
import { gradeAll, measureBaseline } from "./pool.js";
import { printable, reportOf } from "./report.js";
import { serve } from "./worker.js";

const USAGE = "Usage: npx --no -- netsplit-grade EXERCISE FOLDER [OPTIONS]";
const HELP = `${USAGE}

Runs an exercise's tests on every .js, .mjs and .cjs file in FOLDER and its subfolders.
EXERCISE is a built-in id, such as own/broadcast, or a scenario file.
A test gives one point if all its runs pass. The points of the starting code are
subtracted, also from the maximum.

  --first-seed N   the first seed of each test (default: a random one, which is printed)
  --csv FILE       write this file, unless it holds anything but an unchanged earlier table
                   (default: a new grades.csv, grades-2.csv, ...)
  --separator S    between the CSV's cells: "," (default) or ";"
  --base URL       the lab that the links open (default: that of netsplit-page serve)
  --timeout S      the seconds after which one solution's tests are stopped (default: 120)
  --jobs N         the solutions that are graded at a time (default: one per core, up to 4)

Exit status: 0 if all solutions pass, 1 if one fails or is not graded or a student's
folder or archive has none, 2 if the command cannot do its work or finds no solution,
130 after Ctrl+C.`;

/** The range of a random first seed. It lies far above the seeds of the page, which students can tune their code to. */
const SEEDS = [1_000_000, 1_000_000_000];

const OPTIONS = {
  "first-seed": { type: "string", default: String(randomInt(...SEEDS)) },
  csv: { type: "string" },
  separator: { type: "string", default: "," },
  base: { type: "string", default: "http://127.0.0.1:8080/" },
  timeout: { type: "string", default: "120" },
  jobs: { type: "string", default: String(Math.min(availableParallelism(), 4)) },
  help: { type: "boolean", short: "h" },
};

if (isMainThread) process.exitCode = await main().catch(refuse);
else await serve();

async function main() {
  // A reader such as `head` may close its pipe early, and the CSV is still needed.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => {});
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  if (values.help) {
    console.log(HELP);
    return 0;
  }
  if (positionals.length !== 2) throw new Error(`expected an exercise and a folder.\n${USAGE}`);
  return grade(...positionals, settingsOf(values));
}

function settingsOf(values) {
  const whole = (name, min, max) => {
    const number = /^\d+$/.test(values[name]) ? Number(values[name]) : Number.NaN;
    if (number >= min && number <= max) return number;
    throw new Error(`--${name} must be a whole number from ${min} to ${max}, not "${values[name]}"`);
  };
  const { csv, separator, base } = values;
  if (![",", ";"].includes(separator)) throw new Error(`--separator must be "," or ";", not "${separator}"`);
  if (!URL.canParse(base) || !/^(https?|file):/i.test(base))
    throw new Error(`--base must be a URL, such as https://course.example/netsplit/, not "${base}"`);
  const numbers = { firstSeed: whole("first-seed", 0, 1e15), seconds: whole("timeout", 1, 86_400), jobs: whole("jobs", 1, 64) };
  return { ...numbers, csv, separator, base: new URL(base).href.split("#")[0] };
}

/** Returns the exit status. */
async function grade(name, folder, settings) {
  const entries = entriesOf(folder);
  const exercise = await openExercise(name);
  const solutions = entries.filter(({ result }) => result !== "skipped");
  if (solutions.length === 0) {
    console.log(reportOf(exercise, entries, settings));
    throw new Error(`${folder} has no .js, .mjs or .cjs file to grade`);
  }
  const reserved = reserve(settings.csv);

  const interrupt = new AbortController();
  process.once("SIGINT", () => interrupt.abort());
  const job = { ...settings, signal: interrupt.signal, onGraded: progress(solutions.length) };
  exercise.baseline = await measureBaseline(exercise, job);
  await gradeAll(exercise.source, solutions, job);

  console.log(reportOf(exercise, entries, settings));
  const csv = save(reserved, csvOf(exercise, entries, settings), { isComplete: !interrupt.signal.aborted });
  console.log(`Wrote ${printable(csv)}. To repeat this grading, pass --first-seed ${settings.firstSeed}.`);
  if (interrupt.signal.aborted) return 130;
  return solutions.every(({ result }) => result === "passed") ? 0 : 1;
}

function progress(total) {
  let done = 0;
  console.error(`Grading ${total} ${total === 1 ? "solution" : "solutions"}. Ctrl+C stops, and keeps the results so far.`);
  return ({ file, result }) => console.error(`[${++done}/${total}] ${printable(file)}: ${result}`);
}

function refuse({ code, message }) {
  const text = code?.startsWith("ERR_PARSE_ARGS") ? `${message.split(/\.\s/)[0]}\n${USAGE}` : message;
  console.error(`netsplit-grade: ${text.split("\n").map(printable).join("\n")}`);
  return 2;
}
