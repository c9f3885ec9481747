#!/usr/bin/env node
// Collects the figures in logs of benchmarks (see scripts/bench) into one file,
// and prints them as the manual's page on performance.
//
//   scripts/measure/table.mjs [--update=PAGE.md] OUT.json LOG...
//
// The page shows the figures that SIMULATION and PAGE select, and the comparisons with peers. With --update, rows that
// the logs lack are taken from that page; without it, a missing row is an error. The summary is computed from the tables.
import { readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus } from "node:os";
import { parseArgs } from "node:util";

/**
 * The rows of the page, as [label, name of the figure, unit, divisor]. The unit defaults to the figure's own, and the divisor
 * converts the figure to it.
 * @typedef {[string, string, string?, number?]} Row
 * @type {Record<string, Row>}
 */
const SIMULATION = {
  raft: ["Raft, 5 servers", "Raft, 5 servers, with all checkers"],
  pbft: ["PBFT, 5 replicas", "PBFT, 5 replicas, with all checkers"],
  busSingly: ["Event bus, 100,000 events one by one", "bus, 100,000 events one by one, three rules, all checkers"],
  router: ["Router, 21 regions, 21,000 requests per second", "router, 21 regions, 21,000 requests/s, all checkers"],
  regions: ["Data in 5 regions, 50 writes per second", "regions, 5 with 10 writes/s each, all checkers"],
  ap: ["AP store, 5 replicas, 100,000 operations under faults", "store: AP, 100,000 operations, 5 replicas, faults, judged live"],
  lesson: [
    "The variant `raft/leader-crash`, with its trace, checkpoints and open steps",
    "timeline: the lesson raft/leader-crash",
  ],
  seek: ["Seeking in a run of a million events, median", "timeline: seek anywhere in a million events, median"],
  worstSeek: ["Seeking in that run, worst of 200", "timeline: seek anywhere in a million events, worst of 200"],
  memory: ["Memory for that run", "timeline: memory per million events"],
  firstTest: ["A test of Raft that repeats `nemesis`: its first 500 s", "timeline: a test under nemesis, first 500 s"],
  fifthTest: ["Its fifth 500 s", "timeline: a test under nemesis, fifth 500 s"],
  trace: [
    "Importing a trace of a million events",
    "import: events read and checked per second, a million of 8 hosts",
    "events/s",
  ],
  traceMemory: ["Memory for that trace", "import: memory per million events"],
  passes: [
    "Judging a linearizable history of 10,000 operations",
    "judge: CAS with 5 values, 10,000 operations, 20 clients, passes",
  ],
  violated: ["Judging one whose last read is wrong", "judge: CAS with 5 values, 10,000 operations, 20 clients, violated late"],
};
const PHONE = "a slow telephone (CPU 4 times slower, fast 3G)";
/** @type {Record<string, Row>} */
const PAGE = {
  download: ["Download until the simulation responds, with gzip", "transferred until the stage reacts, gzip", "MB", 1e6],
  wasm: ["The full wasm module, which loads after that, with gzip", "wasm, gzip", "MB", 1e6],
  desktopReady: ["Desktop: time until the simulation responds", "stage reacts on a desktop, local host"],
  phonePicture: ["Slow phone: time to the first picture", `first picture on ${PHONE}`],
  phoneReady: ["Slow phone: time until the simulation responds", `stage reacts on ${PHONE}`, "s", 1e3],
  phoneLink: ["Slow phone: the same for a shared link", `stage reacts on ${PHONE}, shared link`, "s", 1e3],
  phoneFull: ["Slow phone: the same with the full module", `stage reacts on ${PHONE}, full module`, "s", 1e3],
  phoneAgain: [
    "Slow phone, second visit: time until the simulation responds",
    `stage reacts on ${PHONE}, second visit`,
    "s",
    1e3,
  ],
  figuresDownload: ["A page with figures of the four main systems: download, with gzip", "figures, download", "MB", 1e6],
  figuresUpload: ["Its copy of the lab", "figures, upload", "MB", 1e6],
  eightDownload: ["A page with figures of eight systems: download, with gzip", "figures, eight, download", "MB", 1e6],
  eightUpload: ["The copy of the lab with those eight", "figures, eight, upload", "MB", 1e6],
  figuresIdle: ["Its main-thread tasks in 5 s while they are out of view", "figures, tasks out of view"],
  figuresLesson: ["Slow phone: time until the figure of a lesson file plays", "figures, lesson file", "s", 1e3],
  cluster: ["Playing 200 servers", "200 servers, frames", "frames/s"],
  largest: ["Playing 999 servers", "999 servers, frames", "frames/s"],
  replicas: ["Playing PBFT with 31 replicas in the Replicas view", "PBFT, 31 replicas, replicas view, frames", "frames/s"],
  map: ["Playing the router's map with 21 regions", "router map, 21 regions and 200 bands, frames", "frames/s"],
  lanes: ["Playing the lesson `region/region-returns` in the lane view", "region-returns, lane view, frames", "frames/s"],
  play: [
    "The playgrounds of Raft, locks, clocks and routing: the slowest at its start",
    "playgrounds, slowest at the start",
    "frames/s",
  ],
  playLong: ["The slowest of them after an hour's play", "playgrounds, slowest after an hour", "frames/s"],
  playMemory: [
    "The most memory that one of them needs by then, in wasm and JavaScript",
    "playgrounds, most memory after an hour",
  ],
  drag: ["Dragging a flag in a median lesson, `lock/pause-unfenced`: the picture", "drag, median lesson, frames", "frames/s"],
  strip: ["Time until its strip of outcomes is complete", "drag, median lesson, strip"],
  dragSlow: ["Dragging a flag in the slowest lesson, `rpc/metastable`: the picture", "drag, slowest lesson, frames", "frames/s"],
  flagSlow: ["The flag in that lesson", "drag, slowest lesson, frames of the flag", "frames/s"],
  stripSlow: ["Time until that lesson's strip is complete", "drag, slowest lesson, strip", "s", 1e3],
  slides: ["20 slides of Raft's walkthrough, from *Save as slides* to the PPTX file, median", "20 slides", "s", 1e3],
  firstRun: ["Your own node: the first *Run* of a 30 s broadcast on 5 nodes, right after loading, median", "own code, first run"],
  run: ["A later *Run* with changed code, median", "own code, later run"],
  tests: ["Testing a solution of the slowest exercise before Raft", "own code, slowest tests", "s", 1e3],
  stages: ["Testing a solution of the slowest stage of Raft", "own code, slowest tests of Raft", "s", 1e3],
  loader: ["The loader of program files: download, with gzip", "program file, loader", "kB", 1e3],
  loading: ["In Node: loading the debug build of `examples/primary-backup/`, once", "program file, dev, loading"],
  debugFile: ["Playing its playground for two minutes", "program file, dev, playing"],
  releaseFile: ["The same with its release build", "program file, release, playing"],
  task: ["Longest main-thread task while changing views and tabs", "changing views and tabs, longest task over 50 ms"],
  headless: [
    "Without the page: `node --test` of the eight tests in `examples/node/`, ten seeds each, median of 5",
    "eight headless tests",
    "s",
    1e3,
  ],
};
/** @type {Record<string, Row>} */
const PROGRAMS = {
  broadcastRate: ["Challenge 3d (25 nodes, 100 requests/s): requests served", "3d, rate"],
  broadcastLag: ["Challenge 3d: greatest lag behind the clock", "3d, lag"],
  broadcastVerdict: ["Challenge 3d: time from the last reply to the verdict", "3d, verdict"],
  broadcastMemory: ["Challenge 3d: peak memory", "3d, memory"],
  idsRate: ["Challenge 2 (3 nodes, 1,000 requests/s): requests served", "2, rate"],
  idsLag: ["Challenge 2: greatest lag behind the clock", "2, lag"],
  idsVerdict: ["Challenge 2: time from the last reply to the verdict", "2, verdict"],
  idsMemory: ["Challenge 2: peak memory", "2, memory"],
  opening: ["Opening a recording of over 40,000 messages in the page, median of 3", "opening"],
};
/** @type {Record<string, Row>} */
const BUILDS = {
  cpu: ["First build: CPU time", "CPU"],
  memory: ["First build: largest process", "memory"],
  binary: ["Test binary", "binary"],
  edit: ["From an edit of the test to its result, median of 3", "edit"],
};
/** @type {Record<string, Row>} */
const HOUR = {
  first: ["CPU time of the first quarter of an hour", "first quarter"],
  last: ["CPU time of the last quarter", "last quarter"],
  memory: ["Peak memory of the process", "memory"],
};
/** @type {Record<string, Row>} */
const TAB = {
  guided: ["Time to two leaders, guided", "explorer, from the click to two leaders, guided"],
  systematic: [
    "Time to two leaders, systematic: 3 servers, 1 term, 1 crash",
    "explorer, from the click to two leaders, systematic, 3 servers, 1 term, 1 crash",
  ],
  workers: ["Systematic search of 5 Raft servers in workers", "explorer, systematic search of 5 Raft servers in workers"],
  slices: ["The same search in slices, without workers", "explorer, systematic search of 5 Raft servers in slices"],
};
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
 * The cells of a section's rows, by their keys. A row starts with its label.
 * @param {string} heading @param {Record<string, Row>} rows @param {string[]} places one for each column
 */
const selected = (heading, rows, places) => {
  const cells = ([label, name, unit, divisor = 1]) => {
    const measured = places.map((place) => byName.get(`${place}: ${name}`));
    if (!measured[0]) return previousRows(heading).find((row) => row[0] === label) ?? missing(label);
    return [label, ...measured.map((each) => amount(each && { value: each.value / divisor, unit: unit ?? each.unit }))];
  };
  return Object.fromEntries(Object.entries(rows).map(([key, row]) => [key, cells(row)]));
};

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

/** The rows of the jobs of benches/interfaces/, in the order of its log. @param {string} heading @param {string[]} places */
const jobs = (heading, places) => {
  const names = found.flatMap(({ name }) => (places.includes(name.split(": ")[0]) ? name.slice(name.indexOf(": ") + 2) : []));
  if (names.length === 0) return previousRows(heading).length > 0 ? previousRows(heading).slice(1) : missing(heading);
  return [...new Set(names)].map((name) => [name, ...places.map((place) => amount(byName.get(`${place}: ${name}`)))]);
};

/** The last figure of each search by scripts/measure/explorer.mjs, for each system. @param {string} place */
const searches = (place) => {
  const all = [...byName.values()]
    .filter(({ name }) => name.startsWith(`${place}: `))
    .map(({ value, search }) => ({ value, ...search }));
  return [...new Set(all.map(({ system }) => system))].map((id) => all.filter(({ system }) => system === id));
};

/** @param {string[][]} old @param {string[][]} measured these replace the old rows with the same label */
const merged = (old, measured) => [...new Map([...old, ...measured].map((row) => [row[0], row])).values()];

/** @param {number[]} values */
const median = (values) => {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
};

/** A system's row in the table of broken rules; none unless all its rules were searched with one budget. */
const brokenRuleRow = (searched) => {
  const [{ system, rules, budget }] = searched;
  if (searched.length !== rules || searched.some((each) => each.budget !== budget)) {
    console.error(`bench: ignoring ${system}: the logs do not have all its ${rules} broken rules with one budget.`);
    return [];
  }
  const isFound = ({ value }) => value !== null;
  const share = (isProgress) => {
    const some = searched.filter(({ property }) => PROGRESS.includes(property) === isProgress);
    return some.length > 0 ? `${some.filter(isFound).length} of ${some.length}` : "";
  };
  const times = searched.filter(isFound).map(({ value }) => value);
  const time = times.length > 0 ? amount({ value: median(times), unit: "s" }) : "";
  const missed = searched.filter((each) => !isFound(each)).map(({ rule }) => `\`${rule}\``);
  return [[`\`${system}\``, `${budget} s`, share(false), share(true), time, missed.join(", ")]];
};

const correctSystemRow = ([{ system, budget, runs, value, faults, violated, seed }]) => {
  const counts = [runs, value, faults].map((count) => number.format(count));
  return [`\`${system}\``, `${budget} s`, ...counts, violated ? `\`${violated}\`, seed ${seed}` : "none"];
};

const brokenRules = merged(previousRows("Broken rules").slice(1), searches("broken rule").flatMap(brokenRuleRow));
// A run of all parts leaves this one out, so its rows always stay.
const published = options.update
  ? previous
  : readFileSync(new URL("../../docs/development/performance.md", import.meta.url), "utf8");
const correctSystems = merged(
  previousRows("Correct systems", published).slice(1),
  searches("correct system").map(correctSystemRow),
);
const simulation = selected("The simulation", SIMULATION, ["native", "Chromium"]);
const page = selected("The page", PAGE, ["page"]);
const interfaces = jobs("Through each interface", ["command", "package", "tab", "figure"]);
const programs = selected("Maelstrom programs", PROGRAMS, ["programs"]);
const builds = selected("Building a test", BUILDS, ["light build", "whole build", "native build", "turmoil build"]);
const breadthFirst = comparison("Breadth-first search", "explorer");
const adapter = comparison("Your own Rust node", "adapter");
const hour = selected("An hour of traffic", HOUR, ["hour"]);
const tab = selected("In the tab", TAB, ["page"]);
if (brokenRules.length === 0) missing("Broken rules");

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

/** The range of the factors over all peers, in words. @param {string[][]} comparison */
const factors = ([, ...rows]) => {
  const all = rows.flatMap((row) => row.slice(2).map(factorOf)).filter(Number.isFinite);
  return `${number.format(Math.min(...all))} to ${number.format(Math.max(...all))} times`;
};

/** The sum of a column of cells such as "3 of 4", in words. @param {string[][]} rows @param {number} column */
const total = (rows, column) => {
  const sum = (part) => rows.reduce((sum, row) => sum + Number(row[column].split(" of ")[part] ?? 0), 0);
  return `${sum(0)} of ${sum(1)}`;
};

// Without new figures, the page keeps the machine that measured the old ones.
const machine =
  (found.length === 0 && /^The last measurement ran on (.*), with headless/m.exec(previous)?.[1]) ||
  `${availableParallelism()} cores of ${cpus()[0]?.model.trim()}`;

console.log(`# Performance

- **Simulation.** In Chromium, five Raft servers with all checks on handle ${simulation.raft[2]}.
  A scenario also records the run and watches its steps: \`raft/leader-crash\` reaches ${simulation.lesson[2]}.
- **Rewinding.** In a run of a million events, a seek typically takes ${simulation.seek[2]} in Chromium. The run needs ${simulation.memory[2]}.
- **Drawing.** 200 servers play at ${page.cluster[1]}, and 999 servers at ${page.largest[1]}.
- **Loading.** The opening is a download of ${page.download[1]}. A slow phone shows the first picture after ${page.phonePicture[1]}, and the simulation
  responds after ${page.phoneReady[1]}. On a desktop with a local server it responds after ${page.desktopReady[1]}.
- **Exploring.** The guided search finds the violation for ${total(brokenRules, 2)} broken safety rules, and for ${total(brokenRules, 3)} broken progress rules.
- **Beside the checkers ${new Intl.ListFormat("en-GB").format(checkers[0].slice(2))},** the judge of linearizability is the fastest in ${wins(checkers)}.
- **Beside madsim,** the simulator passes messages at ${factors(simulators)} its speed.
- **Beside turmoil** with its default tick, a test of your own Rust node runs at ${number.format(factorOf(adapter[1][2]))} times its speed.
- **Beside the crate \`raft\`,** with both tuned, the Raft core runs at ${factors(cores.map((row) => [row[0], row[1], row[3]]))} its speed.

The last measurement ran on ${machine}, with headless Chromium and no GPU. See [Measuring](#measuring) for the commands.
All tables come from that one machine. It is shared, so the same build can be half as fast at another time. The figures therefore show magnitudes,
and a smaller difference between two rows or columns may be noise.

## The simulation

Each case uses one core, with all checks on. Rates are medians of several runs, and a simulation must end
with the same fingerprint natively and in Chromium. An empty cell is not measured. The cases are in \`benches/support/\`.
\`make bench\` builds the native cases for speed, and those in Chromium for size, as the page is.

The judged histories have 20 clients, five values and compare-and-set. The judge is timed after 50 runs to warm up.
A long test of Raft slows down, because its logs grow and each restart applies a whole log again. The parameter \`snapshot_entries\` bounds them.

${table([["Case", "Native", "Chromium"], ...Object.values(simulation)])}

## The page

\`benches/page/*.bench.mjs\` measure the page on a local server. The desktop window is 1440 x 900. The slow phone is emulated: its CPU is
four times slower, and its network is fast 3G. Clusters play at 1/30 speed, and PBFT at 1/25. A task under 50 ms counts as 0.
Each frame rate is one run. A flag is dragged with the mouse, and its picture counts only the replays that a frame draws.

The second visit is a new tab after the service worker has cached the site. The emulation slows neither that worker's thread nor its
requests, so the benchmark fails if this visit downloads any file before the simulation responds.

Tests limit the downloads, with gzip and without the HTTP headers that the table counts: 1.515 MB for the opening, 1.82 MB for any lesson, and 4.176 MB for the full wasm module.

${table([["Case", "Result"], ...Object.values(page)])}

## Through each interface

\`benches/interfaces/\` gives the same jobs to each interface that offers them, and takes the median of three. The times include the start
of the command, of Node with the npm package, or of the page on a local server. A run comes as a link, and a file is dropped on the open page.
Only the command plays without keeping the run for rewinding. The tables above have the crate.

${table([["Job", "Command", "npm package", "Page", "Figure"], ...interfaces])}

## Maelstrom programs

\`benches/programs/\` runs two [challenges](../maelstrom.md) with a node in Python, which shares the cores with \`netsplit test\`. The memory is
that of the command alone. The page is timed from the drop of the file until the end of the run is drawn.

${table([["Case", "Result"], ...Object.values(programs)])}

## Building a test

\`benches/builds.mjs\` builds and runs the first test of [Testing](../testing.md#rust) in a new project, with that page's settings and runner.
\`netsplit-testing\` has only the feature \`raft\`. The test of turmoil 0.7, which has no protocols of its own, sends one datagram.
The settings optimize the dependencies, because the wasm runner reads the whole binary after each edit. Without \`opt-level = 1\`, the first
build is shorter, but edits and tests take longer.

${table([["Case", "`netsplit-testing`, wasm", "`netsplit`, wasm", "`netsplit-testing`, native", "turmoil, native"], ...Object.values(builds)])}

## The explorer

The [explorer](../explorer.md) uses all cores, and its times are real time.

### Broken rules

Each broken rule whose property has a check is searched once, with no tuning and no scenario:
\`netsplit explore --system S --mutant M --property P --budget B\`. The median is over the rules that were found, and includes shrinking.
The progress properties are ${new Intl.ListFormat("en-GB").format(PROGRESS.map((id) => `\`${id}\``))}.

${table([["System", "Budget", "Safety rules found", "Progress rules found", "Median time", "Not found"], ...brokenRules])}

### Correct systems

Each system is searched without a broken rule, for a violation of any property: \`netsplit explore --system S --budget B\`. The
number of events tells how much CPU a search had, as other work may share the machine.

${correctSystems.length > 0 ? table([["System", "Budget", "Runs", "Events", "Faults", "Violation"], ...correctSystems]) : "Not measured."}

### In the tab

\`benches/page/explorer.bench.mjs\` switches on *Vote not saved to disk* in Raft, and measures from the click until the page shows the finished
result. The systematic search for two leaders runs without pre-vote and check-quorum. Each figure is the median of five visits.

${table([["Case", "Result"], ...Object.values(tab)])}

### Breadth-first search

Netsplit and stateright run the same model code on the same packed states, without symmetry, and must count the same states. The factor in
parentheses is Netsplit's advantage: below 1, stateright is better.

${table(breadthFirst)}

## Beside peers

\`benches/peers/\` builds Netsplit and the Rust peers with one profile, release without LTO; its \`Cargo.lock\` has their versions. Each table is
from one run and gives medians of CPU time on one core. The factor in parentheses is Netsplit's speed over the peer's: below 1, the peer is faster.

### Linearizability checkers

The histories come from \`benches/support/histories.rs\`. Every client always has an open operation, and a crashed operation may take effect at any
later time. In a history that is violated late, only the last read is wrong. A wrong verdict from any checker fails the benchmark.

All checkers have the same limits of time and memory, and a check that takes over half a second runs only once. The peers get each history already
split by key and answer yes or no. Netsplit's time includes splitting and finding the evidence. The tester of stateright is meant for the short
histories of a model checker.

${table(checkers)}
${checkers[0].join().includes("Porcupine") ? "" : "\nPorcupine itself was not measured, only its Rust port. It gets a column where Go is installed and can download the module.\n"}
### Simulators

One token travels around a ring of hosts, over links of 1 to 10 ms. A host is a state machine in Netsplit and an async task in madsim.

${table(simulators)}

### Raft cores

Puts of 8 bytes, committed and applied on all servers, with disks and network in memory. Both cores are tuned to send the commands of a
round together: Netsplit with \`batch_commands\`, 1,024 entries a message and 4,096 in flight, and the crate \`raft\` with \`batch_append\` and
\`skip_bcast_commit\`. Only Netsplit also keeps client sessions and a hash of its log; only the crate allocates each payload, and sums
the values as it applies them. The last column has the lab's default settings.

${table(cores)}

### Your own Rust node

\`benches/turmoil/\` runs the adapter of \`examples/raft-rs/\` in \`simulate\`, and the same source under turmoil 0.7 over UDP. Both have 3 servers,
15 requests a second, the same delays, and JSON for messages and records. Each runs 20 seeds of 30 s without faults. Only Netsplit also checks
Raft's properties and the history, records the run, and runs its first seed twice. turmoil advances in ticks, so a longer one makes it faster
and its times coarser. Netsplit's times are exact to the microsecond.

${table(adapter)}

#### An hour of traffic

The same adapter runs one seed for an hour, which is 54,000 requests. Each server runs twice, because it is the test's first seed.

${table([["Case", "Result"], ...Object.values(hour)])}

## Measuring

\`\`\`sh
make bench                       # measures everything and writes this page
make bench PARTS="load judge"    # measures these parts, and keeps the other rows
\`\`\`

Both also write \`target/bench.json\`. It has every figure of that run, including many that this page omits.
On another kind of machine, measure all parts and \`correct\`, so that the tables can be compared.

| Part | Measures |
|---|---|
| \`simulation\` | The speed of Raft, Multi-Paxos, two-phase commit, PBFT, HotStuff, the event bus, clocks, locks, requests, the router and data in regions |
| \`store\`, \`timeline\`, \`import\`, \`judge\` | The stores, seeking, importing a trace, and judging a history |
| \`page\` | Everything about the page |
| \`load\` | Only the page's size and loading times |
| \`code\` | Only running and testing your own node |
| \`drag\` | Only dragging an action's flag |
| \`slides\` | Only saving 20 slides, whose target is 5 s |
| \`playground\` | Only four playgrounds. It seeks through the hour, and says if one misses the target of 55 frames/s within 250 MB |
| \`testing\` | Only the headless tests in Node, whose target is 10 s |
| \`interfaces\` | The same jobs through the command, the npm package, the page and a figure |
| \`programs\` | \`netsplit test\` and its recordings, in about two minutes on Linux. \`NETSPLIT\` and \`NETSPLIT_DIST\` may name a prebuilt binary and page |
| \`builds\` | The builds of one test, in about 15 minutes on Linux |
| \`checkers\`, \`world\`, \`raft\` | One table of peers each. \`peers\` stands for all three |
| \`turmoil\` | The crate \`raft\` as your own node, beside turmoil and for an hour |
| \`rules\`, \`tab\`, \`stateright\` | The explorer on broken rules, in the tab, and beside stateright. \`explorer\` stands for all three |
| \`correct\` | The explorer on correct systems. It runs only if you name it, and takes 40 minutes, or 4 with \`CORRECT_BUDGET_S=20\` |`);
