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

test("the page's summary is the one that its tables give", () => {
  assert.equal(benchTable([], UPDATE).stdout, readFileSync(join(ROOT, "docs/development/performance.md"), "utf8"));
});

test("a new figure changes its row and the summary, and one that is not selected adds no row", () => {
  const { stdout } = benchTable(
    [
      { name: "page: transferred until the stage reacts, gzip", value: 987_000_000, unit: "B" },
      { name: "page: a detail", value: 1, unit: "ms" },
    ],
    UPDATE,
  );
  assert.match(stdout, /a download of 987 MB\..*with gzip \| 987 MB \|/s);
  assert.doesNotMatch(stdout, /a detail/);
});

test("the summary counts a case as won only if Netsplit finishes it and no peer is faster", () => {
  const cases = [
    { value: 1, peer_value: 2 },
    { value: 1, peer_value: null, peer_note: "over 2 s" },
    { value: 2, peer_value: 1 },
    { value: null, note: "over 2 s", peer_value: 1 },
  ];
  const figures = cases.map((each, n) => ({ name: `checkers: case ${n}`, unit: "ms", peer: "other", ...each }));
  assert.match(benchTable(figures, UPDATE).stdout, /the judge of linearizability is the fastest in 2 of 4 cases/);
});

test("a whole run that lacks a selected figure fails", () => {
  const { status, stderr } = benchTable([]);
  assert.equal(status, 1);
  assert.match(stderr, /no figure for "Raft, 5 servers"/);
});
