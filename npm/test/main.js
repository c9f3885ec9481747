// The command `netsplit-page test`. It is one call of `simulate`, which the flags describe.

import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { Lab, loadProgram, unwrap } from "../netsplit.js";
import { simulate } from "../testing.js";
import { Flags, USAGE } from "./flags.js";
import { scenarioOf, USUAL_RATE } from "./scenario.js";

/** The exit statuses of `netsplit test`. */
const STATUS = { passes: 0, violated: 1, "cannot run": 2, unknown: 3 };
const SEEDS = 20;
const SECONDS = 20;
const SERVERS_MAX = 9;
/** A seed with more requests takes many seconds. */
const REQUESTS_MANY = 5_000;

/** The first sentence of a summary that counts seeds. */
const PASSED = /^.* passed in .*?\.(?=\s|$)/;

/** The words of a report about options, and what they mean for this command. */
const WORDING = [
  [/set NETSPLIT_SEED=(\d+)/, "add --seed $1"],
  [/set NETSPLIT_FIRST_SEED=(\d+) NETSPLIT_SEEDS=(\d+)/, "add --seed $1 --test-count $2"],
  [/^(Seed \d+|Fresh seeds) of (own\/play|your node)/m, "$1"],
  [/ To accept that, name the check in `allow`\./, ""],
  [/the option `recovery`.*/, "--recovery-time."],
];

/** Prints the result, and returns the exit status. @param {string[]} words the arguments after the command's name */
export async function test(words) {
  try {
    const flags = new Flags(words);
    if (!flags.has("help")) return STATUS[await run(flags)];
    console.log(USAGE);
    return STATUS.passes;
  } catch ({ code, message, hint }) {
    const text = code?.startsWith("ERR_PARSE_ARGS") ? `${message.split(". ")[0]}\n${USAGE}` : message;
    console.error(`netsplit-page: ${text}${hint ? ` (${hint})` : ""}`);
    return STATUS["cannot run"];
  }
}

/** @param {Flags} flags @returns {Promise<keyof typeof STATUS>} */
async function run(flags) {
  const name = basename(flags.file);
  const { plan, program } = await load(name, flags);
  const servers = serversOf(flags) ?? program.servers;
  const seconds = flags.number("time-limit", 0.1, 3_600) ?? SECONDS;
  const faults = faultsOf(flags, program, servers);
  if (seconds * (flags.number("rate", 0.01, 1_000) ?? USUAL_RATE) > REQUESTS_MANY)
    console.error("This many requests make each seed slow. Lower --rate, or use netsplit test with a native build.");

  const isPlayground = !flags.changesRun && servers === program.servers && !JSON.parse(plan.design).services;
  const scenario = isPlayground ? "own/play" : scenarioOf(plan, servers, flags);
  const subject = `${program.workload} on ${servers} ${servers === 1 ? "server" : "servers"}`;
  const services = JSON.parse(plan.design).services?.join(" and ");
  const under = faults === null ? "without faults" : `under ${faults?.join(", ") ?? "random faults"}`;
  if (!flags.has("json")) console.log(`${name}: ${subject}${services ? ` with ${services}` : ""}, ${seconds} s ${under}`);

  const seeds = [];
  let printed = [];
  let summary = "";
  // `simulate` prints a fresh first seed and its summary there. Standard output may be for JSON, and this command has its own verdict.
  console.info = (/** @type {string} */ text) => {
    if (seeds.length === 0) console.error(reworded(text));
    else if (PASSED.test(text)) summary = reworded(text).replace(PASSED, "");
    else summary = `\n${text}`;
  };
  try {
    await simulate(scenario, { ...(isPlayground && { file: name }), ...optionsOf(flags) }, async (cluster) => {
      seeds.push(cluster.seed);
      // The failure may come after this function, and the lab is freed before anyone can read it.
      if (flags.has("log-stderr")) beforeFree(cluster.lab, () => (printed = cluster.lab.programLog().lines));
      const time = `${Math.round(seconds * 1000)} ms`;
      await (faults === null ? cluster.run(time) : cluster.nemesis(time, faults));
    });
  } catch (error) {
    // Servers that never talk to each other, as for unique ids, are meant to pass in a partition.
    if (!error.message.includes("no random fault took effect") || !program.is_diskless) {
      for (const { at_us, node, text } of printed) console.error(`${(at_us / 1e6).toFixed(3)} s  ${node}  ${text}`);
      return reportFailure(error, seeds, flags);
    }
    console.error("No fault met a message between the servers.");
  }
  const advice =
    faults === null && !flags.has("nemesis") && servers > 1 ? " Add --nemesis partition to test it under faults." : "";
  const passed = seeds.length === 1 ? `Seed ${seeds[0]} passes.` : `All ${seeds.length} seeds pass.`;
  console.log(flags.has("json") ? JSON.stringify({ result: "passes", seeds: seeds.length }) : passed + advice + summary);
  return "passes";
}

/** @param {string} name @param {Flags} flags */
async function load(name, flags) {
  const choice = { workload: flags.text("workload"), services: flags.list("services"), servers: serversOf(flags) };
  const plan = await loadProgram(name, read(flags.file), choice);
  const lab = unwrap(Lab.open({ plan }));
  const program = lab.program();
  lab.free();
  if (choice.workload && choice.workload !== program.workload)
    throw new Error(`${name} answers the workload ${program.workload}, not ${choice.workload}.`);
  return { plan, program };
}

/** @param {string} path */
function read(path) {
  try {
    return readFileSync(path);
  } catch ({ code, message }) {
    throw new Error(`${path}: ${code === "ENOENT" ? "there is no such file" : message}`);
  }
}

/** @param {Flags} flags */
function serversOf(flags) {
  if (Number(flags.text("node-count")) > SERVERS_MAX)
    throw new Error(`a simulated run has at most ${SERVERS_MAX} servers. Test more with netsplit test and a native build.`);
  return flags.count("node-count", SERVERS_MAX);
}

/**
 * As in `netsplit test`, a node for Maelstrom meets only the faults that are asked for.
 * @param {Flags} flags
 * @param {import("../netsplit.js").ProgramRow} program
 * @param {number} servers
 * @returns {string[] | null | undefined} null for none, and undefined for all that the program should survive
 */
function faultsOf(flags, program, servers) {
  const named = flags.list("nemesis");
  if (!named) return program.is_diskless ? null : undefined;
  if (named.includes("all")) return undefined;
  const canSplit = servers > 1 || !program.is_diskless;
  const kinds = named.filter((kind) => kind !== "partition" || canSplit).map((kind) => (kind === "kill" ? "crash" : kind));
  if (kinds.length < named.length) console.error("A single server cannot be partitioned.");
  return kinds.length > 0 ? kinds : null;
}

/** @param {Flags} flags @returns {import("../testing.js").Options} */
function optionsOf(flags) {
  const firstSeed = flags.text("seed");
  const timeBudget = flags.text("time-budget");
  const isOneSeed = firstSeed !== undefined && firstSeed !== "fresh";
  const recovery = flags.number("recovery-time", 0.1, 60);
  return {
    seeds: flags.count("test-count", 1e9) ?? (timeBudget ? undefined : isOneSeed ? 1 : SEEDS),
    firstSeed,
    timeBudget,
    failureFolder: flags.text("save"),
    recovery: recovery && `${Math.round(recovery * 1000)} ms`,
    base: flags.text("base"),
  };
}

/** @param {{ free(): void }} lab @param {() => unknown} work */
function beforeFree(lab, work) {
  const free = lab.free.bind(lab);
  lab.free = () => {
    work();
    free();
  };
}

/** @param {Error} error @param {number[]} seeds those that have started @param {Flags} flags */
function reportFailure(error, seeds, flags) {
  const result = resultOf(error.message);
  const [link] = /^\S+#v\d\S+$/m.exec(error.message) ?? [];
  if (!link && result === "cannot run") throw error;
  const report = reworded(error.message.trimEnd()).replace(
    "To watch it, open:",
    () => `To watch it, run this command and open the link:\n  npx --no -- netsplit-page serve --program ${quoted(flags.file)}`,
  );
  console.log(flags.has("json") ? JSON.stringify({ result, seed: seeds.at(-1), report, link }) : `\n${report}`);
  return result;
}

/** @param {string} text of `simulate` */
function reworded(text) {
  for (const [words, own] of WORDING) text = text.replace(words, own);
  return text;
}

/** Like `netsplit test`, this gives no verdict on a program that has crashed. @param {string} message */
function resultOf(message) {
  const [, check, verdict] = /^The check `(.+?)` (failed|is undecided)/.exec(message) ?? [];
  if (!check || check === "code-runs") return "cannot run";
  return verdict === "failed" ? "violated" : "unknown";
}

/** @param {string} path */
const quoted = (path) => (path.includes(" ") ? `"${path}"` : path);
