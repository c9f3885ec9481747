#!/usr/bin/env node
// Collects the figures in logs of benchmarks (see scripts/bench) into one file,
// and prints them as the manual's page on performance.
//
//   scripts/measure/table.mjs [--update=PAGE.md] OUT.json LOG...
//
// The page shows the figures that SUMMARY selects, and the comparisons with peers. With --update, rows that
// the logs lack are taken from that page; without it, a missing row is an error.
import { readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus } from "node:os";
import { parseArgs } from "node:util";

const PHONE = "a slow telephone (CPU 4 times slower, fast 3G)";
/**
 * The rows of the summary, as [label, name of the figure, unit, divisor]. The unit defaults to the figure's own, and the divisor
 * converts the figure to it.
 * @typedef {[string, string, string?, number?]} Row
 * @type {Row[]}
 */
const SUMMARY = [
  ["Five Raft servers with all checks, natively", "native: Raft, 5 servers, with all checkers"],
  ["The same in Chromium", "Chromium: Raft, 5 servers, with all checkers"],
  ["A seek among a million events in Chromium, median", "Chromium: timeline: seek anywhere in a million events, median"],
  ["Memory for that run", "Chromium: timeline: memory per million events"],
  ["Playing 200 servers", "page: 200 servers, frames", "frames/s"],
  ["Playing 999 servers", "page: 999 servers, frames", "frames/s"],
  ["Download until the simulation responds, with gzip", "page: transferred until the stage reacts, gzip", "MB", 1e6],
  ["Time until then on a desktop", "page: stage reacts on a desktop, local host"],
  ["Time until then on a slow phone", `page: stage reacts on ${PHONE}`, "s", 1e3],
  ["Ten seconds of Raft through the command, with its start", "command: Playing Raft for 10 s"],
  ["The same through the npm package", "package: Playing Raft for 10 s"],
  ["The release build of `examples/primary-backup/` in Node", "page: program file, release, playing"],
  ["A Go broadcast on five servers at 10 requests/s in Node, by CPU time", "page: Go file, second run"],
  ["Maelstrom's challenge 2 in Python, at 1,000 requests/s", "programs: 2, rate"],
  ["Peak memory for an hour of `examples/raft-rs/`", "hour: memory"],
];
/** @type {Row[]} */
const BUILDS = [
  ["First build: CPU time", "CPU"],
  ["From an edit of the test to its result", "edit"],
];
/** @type {Row} */
const SEED = ["A seed: CPU time", "seed"];
/** Comparisons that add little to their neighbors. The page shows one only if Netsplit does not win it. */
const SIMILAR = /1,000 operations, 20 clients|unique writes|histories of 40|one token, [13]0 hosts|64 commands/;
/** The properties that demand that something happens. All other properties count as safety. */
const PROGRESS = ["bft-progress", "convergence", "doubt-ends", "hints-drain", "majority-serves", "no-livelock", "paxos-progress"];

const { values: options, positionals } = parseArgs({ options: { update: { type: "string" } }, allowPositionals: true });
const [out, ...logs] = positionals;
const previous = options.update ? readFileSync(options.update, "utf8") : "";

/** Parses a line's figure, if any. @param {string} line */
const figure = (line) => {
  // A browser's log may put something in front of the object.
  const start = line.indexOf('{"name"');
  if (start < 0) return [];
  const {
    name,
    value,
    unit,
    peer = null,
    peer_value = null,
    note,
    peer_note,
    fingerprint,
    search,
  } = JSON.parse(line.slice(start));
  return [{ name, value, unit, peer, peer_value, note, peer_note, fingerprint, search }];
};

const found = logs.flatMap((log) => readFileSync(log, "utf8").split("\n").flatMap(figure));
const byName = new Map(found.map((figure) => [figure.name, figure]));

// Compare each Chromium figure with its native peer. Their fingerprints must match.
const figures = found.map(({ fingerprint, ...figure }) => {
  const native = figure.name.startsWith("Chromium: ") && byName.get(figure.name.replace("Chromium", "native"));
  if (!native) return figure;
  if (fingerprint !== native.fingerprint) {
    console.error(`bench: ${figure.name}: ${fingerprint}, but natively ${native.fingerprint}`);
    process.exitCode = 1;
  }
  return { ...figure, peer: "native", peer_value: native.value };
});
writeFileSync(out, `${JSON.stringify(figures, null, 2)}\n`);

const number = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });
/** @param {{ value: number | null, unit: string } | undefined} figure */
const amount = (figure) => (figure && figure.value !== null ? `${number.format(figure.value)} ${figure.unit}` : "");
/** @param {string} place @returns the figures that were measured there, without the place in their names */
const at = (place) =>
  found.filter(({ name }) => name.startsWith(`${place}: `)).map((each) => ({ ...each, name: each.name.slice(place.length + 2) }));
/** @param {string[][]} rows the first is the head */
const table = ([head, ...rows]) => {
  const [first, ...rest] = [head, ...rows].map((cells) => `| ${cells.join(" | ")} |`);
  return [first, `|---|${"---:|".repeat(head.length - 1)}`, ...rest].join("\n");
};

/** @param {string} what a row or table that is neither in the logs nor on the previous page */
const missing = (what) => {
  console.error(`bench: no figure for "${what}". Measure its part, or correct its name in scripts/measure/table.mjs.`);
  process.exit(1);
};

/** The head and rows of a section's table on the previous page. @param {string} heading */
const previousRows = (heading, page = previous) => {
  const lines =
    page
      .split(/^#+ /m)
      .find((section) => section.startsWith(`${heading}\n`))
      ?.split("\n") ?? [];
  return lines.filter((line) => line.startsWith("| ")).map((line) => line.slice(2, -2).split(" | "));
};

/**
 * The cells of a section's rows. A row starts with its label.
 * @param {string} heading @param {Row[]} rows @param {string[]} prefixes of the figures' names, one for each column
 */
const selected = (heading, rows, prefixes = [""]) =>
  rows.map(([label, name, unit, divisor = 1]) => {
    const measured = prefixes.map((prefix) => byName.get(prefix + name));
    if (!measured[0]) return previousRows(heading).find((row) => row[0] === label) ?? missing(label);
    return [label, ...measured.map((each) => amount(each && { value: each.value / divisor, unit: unit ?? each.unit }))];
  });

/**
 * The head and rows of a table with a column per peer. It is replaced whole, so its figures are from one run.
 * @param {string} heading @param {string} place
 */
const comparison = (heading, place) => {
  const measured = at(place);
  if (measured.length === 0) return previousRows(heading).length > 0 ? previousRows(heading) : missing(heading);
  const rows = new Map();
  for (const { name, value, unit, note, peer_value, peer_note } of measured) {
    const speedup = ["ms", "bytes/state"].includes(unit) ? peer_value / value : value / peer_value;
    const cell = peer_note ?? amount({ value: peer_value, unit }) + (note ? "" : ` (${number.format(speedup)}×)`);
    rows.set(name, [...(rows.get(name) ?? [name, note ?? amount({ value, unit })]), cell]);
  }
  return [["Case", "Netsplit", ...new Set(measured.map(({ peer }) => peer))], ...rows.values()];
};

/** The last figure of each search by scripts/measure/explorer.mjs. @param {string} place */
const searches = (place) =>
  [...byName.values()].filter(({ name }) => name.startsWith(`${place}: `)).map(({ value, search }) => ({ value, ...search }));

/** @param {{ budget: number }[]} searched */
const budgetOf = (searched) => `${Math.max(...searched.map(({ budget }) => budget))} s each`;

/** How many of the broken rules a search has found. @param {boolean} isProgress the kind of their properties */
const foundRules = (isProgress) => {
  const searched = searches("broken rule").filter(({ property }) => PROGRESS.includes(property) === isProgress);
  if (searched.length === 0) return undefined;
  return `${searched.filter(({ value }) => value !== null).length} of ${searched.length}, within ${budgetOf(searched)}`;
};

const violationsOfCorrectSystems = () => {
  const searched = searches("correct system");
  if (searched.length === 0) return undefined;
  const runs = searched.reduce((sum, each) => sum + each.runs, 0);
  return `${searched.filter(({ violated }) => violated).length} in ${number.format(runs)} runs of ${searched.length} systems`;
};

/** @param {string} label @param {string | undefined} result @param {string} page has the row if there is no result */
const searchRow = (label, result, page = previous) =>
  result ? [label, result] : (previousRows("Summary", page).find((row) => row[0] === label) ?? missing(label));

// A run of all parts leaves the correct systems out, so their row always stays.
const published = previous || readFileSync(new URL("../../docs/development/performance.md", import.meta.url), "utf8");
const summary = [
  ...selected("Summary", SUMMARY),
  searchRow("Broken safety rules that the guided search finds", foundRules(false)),
  searchRow("Broken progress rules that it finds", foundRules(true)),
  searchRow("Violations that it finds without a broken rule", violationsOfCorrectSystems(), published),
];
const builds = selected("Building a test", [...BUILDS, SEED], ["tutorial build: ", "release build: ", "turmoil build: "]);
const wasmBuilds = selected("Building a test for wasm", BUILDS, ["light build: ", "whole build: "]);
const breadthFirst = comparison("Breadth-first search", "explorer");
const adapter = comparison("Your own Rust node", "adapter");

/** The number at the start of a cell; NaN for a note such as "over 2 s". @param {string} cell */
const numberIn = (cell) => Number.parseFloat(cell.replaceAll(",", ""));
/** The factor in a peer's cell; NaN if it has none. @param {string} cell */
const factorOf = (cell) => numberIn(cell.split("(")[1] ?? "");

/** Whether Netsplit finishes a case with no peer ahead of it. @param {string[]} row */
const isWon = ([, own, ...peers]) => numberIn(own) >= 0 && !peers.some((cell) => factorOf(cell) < 1);
/** @param {string[][]} comparison */
const wins = ([, ...rows]) => `${rows.filter(isWon).length} of ${rows.length} cases`;
/** @param {string[][]} comparison */
const shortened = (comparison) => comparison.filter((row) => !(SIMILAR.test(row[0]) && isWon(row)));

const checkers = shortened(comparison("Linearizability checkers", "checkers"));
const simulators = shortened(comparison("Simulators", "world"));
const cores = shortened(comparison("Raft cores", "raft"));

// Without new figures, the page keeps the machine that measured the old ones.
const machine =
  (found.length === 0 && /^The last measurement ran on (.*), with headless/m.exec(previous)?.[1]) ||
  `${availableParallelism()} cores of ${cpus()[0]?.model.trim()}`;

console.log(`# Performance

The last measurement ran on ${machine}, with headless Chromium and no GPU. That machine is shared, and can be half as fast
at another time, so the figures show magnitudes.

## Summary

${table([["Case", "Result"], ...summary])}

## Beside peers

The figures are medians of CPU time on one core, unless a row names threads. The factor in parentheses is Netsplit's advantage: below 1,
the peer is better. \`benches/peers/\` builds both sides with one profile, and its \`Cargo.lock\` has their versions.

### Linearizability checkers

Netsplit's judge is the fastest in ${wins(checkers)}. Its time includes splitting the history by key and finding the evidence, which the peers
need not do. *Violated late* means that only the last read is wrong. The tester of stateright is meant for short histories.

${table(checkers)}
${checkers[0].join().includes("Porcupine") ? "" : "\nPorcupine itself was not measured, only its Rust port.\n"}
### Simulators

A token travels around a ring. A host is a state machine in Netsplit and an async task in madsim.

${table(simulators)}

### Raft cores

Both cores commit and apply puts of 8 bytes in memory, and are tuned to batch them. Only Netsplit keeps client sessions and a hash of its
log, and only the crate \`raft\` allocates each payload.

${table(cores)}

### Your own Rust node

\`benches/turmoil/\` runs \`examples/raft-rs/\` in \`simulate\`, and the same source under turmoil 0.7, with 3 servers and 15 requests a second
for 20 seeds of 30 s. Both write messages and records as JSON, and their servers get the same number of inputs, within 1%. Only Netsplit
checks and traces the run, runs the servers of 5 seeds twice, and then tests recovery. That adds 4% more inputs, and counts as CPU time
but not as simulated time. With \`CLONE_MESSAGE\`, Netsplit reads the JSON of a server's message back only in those 5 seeds.
A longer tick makes turmoil faster and its times coarser.

${table(adapter)}

### Building a test

\`benches/builds.mjs\` builds the test of [the tutorial](../own-protocol.md) in a new project, and runs 200 seeds. The test of turmoil sends one
datagram, and its dependencies have \`opt-level = 1\`.

${table([["Case", "The tutorial", "With `--release`", "turmoil"], ...builds])}

### Building a test for wasm

This is the first test of [Testing](../testing.md#rust), with that page's settings.

${table([["Case", "`netsplit-testing`", "`netsplit`"], ...wasmBuilds])}

### Breadth-first search

Both run the same model without symmetry, and must count the same states.

${table(breadthFirst)}

## Measuring

\`\`\`sh
make bench                       # measures everything and writes this page
make bench PARTS="load judge"    # measures these parts, and keeps the other rows
\`\`\`

Both write every figure of their run to \`target/bench.json\`, and \`scripts/bench\` lists the parts. A simulation must end with the same
fingerprint natively and in Chromium. The page comes from a local server, and the slow phone is emulated with a quarter of the CPU and fast 3G.`);
