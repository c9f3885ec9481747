#!/usr/bin/env node
// Runs `netsplit explore` on every system, and prints one figure (see scripts/bench) per search.
//
//   scripts/measure/explorer.mjs rules [SYSTEM | SYSTEM/RULE]...   each broken rule whose property has a check
//   scripts/measure/explorer.mjs correct [SYSTEM]...               each system without a broken rule
//
// NETSPLIT         the program (default: target/release/netsplit)
// RULE_BUDGET_S    seconds for a broken rule (default: 20)
// CORRECT_BUDGET_S seconds for a correct system (default: 200)
// EXPLORER_LOG     a file to which the figures are also appended. A search that it has with the same budget is not repeated.
import { spawnSync } from "node:child_process";
import { appendFileSync, existsSync, readFileSync } from "node:fs";

const { NETSPLIT = "target/release/netsplit", RULE_BUDGET_S = "20", CORRECT_BUDGET_S = "200", EXPLORER_LOG } = process.env;
const [piece, ...chosen] = process.argv.slice(2);

/** @param {string} message */
function fail(message) {
  console.error(`bench: ${message}`);
  process.exit(2);
}

/** @param {string} text JSON Lines, possibly among other lines */
const parse = (text) => text.split("\n").flatMap((line) => (line.startsWith("{") ? [JSON.parse(line)] : []));

/** The lines that a command prints with --json. @param {string[]} words */
function netsplit(...words) {
  const { status, stdout, stderr, error } = spawnSync(NETSPLIT, [...words, "--json"], { encoding: "utf8", maxBuffer: 1 << 28 });
  if (![0, 1, 3].includes(status)) fail(`netsplit ${words.join(" ")}: ${error?.message ?? stderr}`);
  return parse(stdout);
}

/** One search, with the seconds from the start of the process to its end. @param {number} budget seconds @param {string[]} words */
function explore(budget, ...words) {
  const start = performance.now();
  const lines = netsplit("explore", ...words, "--budget", `${budget}s`);
  return {
    seconds: (performance.now() - start) / 1000,
    finding: lines.find(({ type }) => type === "finding"),
    summary: lines.at(-1),
  };
}

const logged = EXPLORER_LOG && existsSync(EXPLORER_LOG) ? parse(readFileSync(EXPLORER_LOG, "utf8")) : [];

/** @param {string} name @param {number} budget seconds @param {() => { value: number | null, unit: string, search: object }} measure */
function report(name, budget, measure) {
  const earlier = logged.findLast((figure) => figure.name === name && figure.search.budget === budget);
  if (earlier) return console.log(JSON.stringify(earlier));
  const { value, unit, search } = measure();
  const line = JSON.stringify({ name, value, unit, search: { ...search, budget } });
  console.log(line);
  if (EXPLORER_LOG) appendFileSync(EXPLORER_LOG, `${line}\n`);
}

/** @param {string[]} names the names that select a search */
const isChosen = (...names) => chosen.length === 0 || names.some((name) => chosen.includes(name));

/** @param {string} system */
function brokenRules(system) {
  const rules = netsplit("mutants", "--system", system).filter(({ checked }) => checked);
  const budget = Number(RULE_BUDGET_S);
  for (const { id, property } of rules.filter(({ id }) => isChosen(system, `${system}/${id}`))) {
    report(`broken rule: ${system}/${id}`, budget, () => {
      const { seconds, finding } = explore(budget, "--system", system, "--mutant", id, "--property", property);
      return { value: finding ? seconds : null, unit: "s", search: { system, rule: id, property } };
    });
  }
}

/** @param {string} system */
function correctSystem(system) {
  const budget = Number(CORRECT_BUDGET_S);
  // The command line cannot run the JavaScript of `own`.
  if (system === "own" || !isChosen(system)) return;
  report(`correct system: ${system}`, budget, () => {
    const { finding, summary } = explore(budget, "--system", system);
    const { runs, faults, events } = summary;
    return { value: events, unit: "events", search: { system, runs, faults, violated: finding?.property, seed: finding?.seed } };
  });
}

const measure = { rules: brokenRules, correct: correctSystem }[piece] ?? fail("the first argument is `rules` or `correct`");
for (const system of new Set(netsplit("scenarios").map(({ system }) => system))) measure(system);
