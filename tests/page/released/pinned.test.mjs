// The wasm computes every pinned run bit for bit as the native build does, which `tests/protocols/simulator/determinism.rs` checks.
// It also gives every released link its run, unless `tests/released/corrected.txt` lists the link.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { BINARY, laboratory } from "../support/harness.mjs";
import { caption, until } from "../support/reading.mjs";
import { linesOf, rowsOf } from "./files.mjs";

const lab = laboratory();

/** A scenario file with a challenge's solution as its plan. The Lab refuses to perform a solution, so the command line does. */
async function solutionOf(id, folder) {
  const file = join(folder, "solution.toml");
  await promisify(execFile)(BINARY, ["run", id, "--steps", "--until", "0s", "--save", file]);
  return readFile(file, "utf8");
}

/**
 * Runs in the page: plays the run of each row to the end of its scenario, and returns the fingerprints. A run is played in the module
 * that the page opens for it, and those with steps also in the full one.
 */
async function fingerprintsOf(rows) {
  const start = async (name) => {
    const glue = await import(new URL(`${name}.js?test`, location.href).href);
    await glue.default();
    return glue;
  };
  const small = JSON.parse(document.querySelector("meta[name=modules]").content);
  const full = await start("netsplit");
  const ok = (result, id) => {
    if (!result.ok) throw new Error(`${id}: ${result.error.message}`);
    return result.value;
  };
  const play = async (lab) => {
    ok(await lab.seekTime(lab.scenario().end_us));
    const fingerprint = lab.fingerprint();
    lab.free();
    return fingerprint;
  };
  const found = [];
  for (const { id, seed, solution } of rows) {
    const [system] = id.split("/");
    const own = system in small ? await start(`modules/${system}`) : full;
    let source = { seed };
    const fingerprints = new Set();
    if (seed === "steps") {
      const performed = solution ? { plan: ok(full.readScenario(id, solution), id).plan } : { steps: true };
      const lab = ok(full.Lab.open({ scenario: id, ...performed }), id);
      source = { plan: lab.plan() };
      fingerprints.add(await play(lab));
    }
    if (own !== full || seed !== "steps") fingerprints.add(await play(ok(own.Lab.open({ scenario: id, ...source }), id)));
    found.push([...fingerprints].join(" or "));
  }
  return found;
}

test("every pinned run has its native fingerprint, in the module that opens it", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const cards = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.catalogue);
  const folder = await mkdtemp(join(tmpdir(), "netsplit-pinned-"));
  t.after(() => rm(folder, { recursive: true }));

  const table = await readFile(new URL("../../support/pinned.txt", import.meta.url), "utf8");
  const rows = [];
  for (const line of table.split("\n").filter((line) => line.trim() !== "" && !line.startsWith("#"))) {
    const [id, seed, pinned] = line.split(" ");
    const isSolved = seed === "steps" && cards.some((card) => card.id === id && card.kind === "challenge");
    rows.push({ id, seed, pinned, solution: isSolved ? await solutionOf(id, folder) : null });
  }
  // The native tests have no engine for exercises.
  const native = cards.filter(({ kind }) => kind !== "exercise");
  assert.deepEqual(new Set(rows.map(({ id }) => id)), new Set(native.map(({ id }) => id)), "every scenario is pinned");

  const found = await page.evaluate(fingerprintsOf, rows);
  const changed = rows.flatMap(({ id, seed, pinned }, n) => (found[n] === pinned ? [] : `${id} ${seed}: ${found[n]}`));
  assert.deepEqual(changed, []);
  t.diagnostic(`${rows.length} runs`);
});

const CORRECTED = linesOf("corrected.txt");
const LINKS = [];
for (const table of [
  "c7c1986/links.txt",
  "c7c1986/rough-links.txt",
  "b5056cd/links.txt",
  "1b2b049/links.txt",
  "4c4cfcd/links.txt",
  "1ceee99/links.txt",
  "1ceee99/playground-links.txt",
  "f137bcb/links.txt",
  "cc01600/links.txt",
  "541399db/links.txt",
  "541399db/playground-links.txt",
  "f137bcb/given-links.txt",
]) {
  for (const row of rowsOf(table)) {
    LINKS.push({ name: `${table} ${row[0]}`, link: row.at(-1) });
  }
}

/** Runs in the page: follows each link, and returns its comparison with the shared run and the actions that had no effect. */
async function arrivalsOf(links) {
  await document.querySelector("netsplit-lab").app.wasm.useFull();
  const { Lab } = await import(new URL("netsplit.js", location.href).href);
  const { packedOf } = await import(new URL("lab/link.js", location.href).href);
  const found = [];
  for (const { name, link } of links) {
    const opened = Lab.open({ link: (await packedOf(link)).value });
    if (!opened.ok) throw new Error(`${name}: ${opened.error.message}`);
    const lab = opened.value;
    await lab.arrive();
    const missed = lab.branches()[0].interventions.filter((action) => action.missed);
    found.push({ name, ...lab.provenance(), missed });
    lab.free();
  }
  return found;
}

test("every released link has its fingerprint, or is listed as corrected and misses no action", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const changed = (await page.evaluate(arrivalsOf, LINKS)).filter(({ matches }) => matches !== true);
  const listed = LINKS.filter(({ name }) => CORRECTED.includes(name));
  assert.deepEqual(
    changed.map(({ name }) => name),
    listed.map(({ name }) => name),
  );
  for (const { name, text, missed } of changed) {
    assert.match(text, /A rule was corrected/, name);
    assert.deepEqual(missed, [], name);
  }
});

test("the page says in both languages that a rule was corrected", async (t) => {
  const { link } = LINKS.find(({ name }) => CORRECTED.includes(name));
  for (const [locale, notice] of [
    ["en", /A rule was corrected/],
    ["de", /wurde eine Regel korrigiert/],
  ]) {
    const { page } = await lab.visit(t, { path: link, locale, calm: true });
    await until(
      page,
      () => caption(page),
      (text) => notice.test(text),
    );
    assert.doesNotMatch(await caption(page), /damaged|beschädigt/);
  }
});
