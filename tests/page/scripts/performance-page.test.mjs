/** `scripts/measure/table.mjs`, which writes docs/development/performance.md. These tests measure nothing. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const UPDATE = "--update=docs/development/performance.md";

/** Runs the script on a log with these figures. */
function benchTable(figures, ...options) {
  const folder = mkdtempSync(join(tmpdir(), "bench-table-"));
  const [log, out] = [join(folder, "figures.log"), join(folder, "bench.json")];
  writeFileSync(log, figures.map((figure) => JSON.stringify(figure)).join("\n"));
  const result = spawnSync(process.execPath, ["scripts/measure/table.mjs", ...options, out, log], {
    cwd: ROOT,
    encoding: "utf8",
  });
  rmSync(folder, { recursive: true });
  return result;
}

test("the page is the one that the script writes from its tables", () => {
  assert.equal(benchTable([], UPDATE).stdout, readFileSync(join(ROOT, "docs/development/performance.md"), "utf8"));
});

test("a new figure changes its row, and one that is not selected adds no row", () => {
  const { stdout } = benchTable(
    [
      { name: "page: transferred until the stage reacts, gzip", value: 987_000_000, unit: "B" },
      { name: "page: a detail", value: 1, unit: "ms" },
    ],
    UPDATE,
  );
  assert.match(stdout, /with gzip \| 987 MB \|/);
  assert.doesNotMatch(stdout, /a detail/);
});

test("the page counts a case as won only if Netsplit finishes it and no peer is faster", () => {
  const cases = [
    { value: 1, peer_value: 2 },
    { value: 1, peer_value: null, peer_note: "over 2 s" },
    { value: 2, peer_value: 1 },
    { value: null, note: "over 2 s", peer_value: 1 },
  ];
  const figures = cases.map((each, n) => ({ name: `checkers: case ${n}`, unit: "ms", peer: "other", ...each }));
  assert.match(benchTable(figures, UPDATE).stdout, /judge is the fastest in 2 of 4 cases/);
});

test("the summary counts the searches that have found their rule, and the violations of correct systems", () => {
  const rule = (name, value, property) => ({ name: `broken rule: ${name}`, value, search: { property, budget: 5 } });
  const system = (name, violated) => ({ name: `correct system: ${name}`, value: 1, search: { runs: 10, violated } });
  const rules = [rule("a", 1, "election-safety"), rule("b", null, "election-safety"), rule("c", null, "convergence")];
  const { stdout } = benchTable([...rules, system("raft", null), system("lock", "no-livelock")], UPDATE);
  assert.match(stdout, /1 of 2, within 5 s each.*0 of 1, within 5 s each.*1 in 20 runs of 2 systems/s);
});

test("a whole run that lacks a selected figure fails", () => {
  const { status, stderr } = benchTable([]);
  assert.equal(status, 1);
  assert.match(stderr, /no figure for "Five Raft servers/);
});
