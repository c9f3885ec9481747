// Writes the names of each system's built-in runs for www/entries/embed/figure-watch.ts, which checks a page's words without wasm.

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * @param {string} site the folder that is published
 * @param {import("./site-lab.mjs").SiteLab} full the full module
 */
export function writeNames(site, { lab }) {
  const files = new Map();
  for (const { id: scenario } of [...lab.scenarios("en"), ...lab.course("en").playgrounds]) {
    const [system] = scenario.split("/");
    if (!files.has(system)) files.set(system, []);
    for (const run of runsOf(lab, scenario)) addTo(files.get(system), run);
  }
  mkdirSync(join(site, "data/names"), { recursive: true });
  for (const [system, file] of files) writeFileSync(join(site, `data/names/${system}.json`), JSON.stringify(file));
  for (const { id } of lab.course("en").playgrounds)
    writeFileSync(join(site, `data/names/${id.split("/")[0]}.settings.json`), JSON.stringify(settingsOf(lab, id)));
}

/** A playground's settings and outputs, for www/entries/embed/figure-readings.ts. */
function settingsOf(lab, scenario) {
  const run = lab.Lab.open({ scenario }).value;
  const names = { ...run.figureNames(), roles: run.names().roles };
  run.free();
  return names;
}

/** Runs with the same names share an entry. */
function addTo(file, { id, names }) {
  const alike = file.find((entry) => JSON.stringify(entry.names) === JSON.stringify(names));
  if (alike) alike.of.push(id);
  else file.push({ of: [id], names });
}

/** The names of a scenario, and those of each of its famous failures. */
function runsOf(lab, scenario) {
  const run = lab.Lab.open({ scenario }).value;
  const names = run.names();
  const runs = [{ id: scenario, names }];
  for (const id of names.famous_failures) {
    const shown = lab.Lab.open({ scenario, plan: run.press({ famous_failure: id }).value.opens }).value;
    runs.push({ id: `${scenario}.${id}`, names: shown.names() });
    shown.free();
  }
  run.free();
  return runs;
}
