// The example primary-backup as a program file in Node: the time to check and meter it, and the speed of its playground.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { buildFuel } from "../../scripts/site/fuel.mjs";
import { ROOT } from "../../tests/page/support/harness.mjs";
import { headless } from "../../tests/page/support/headless.mjs";
import { buildExample, EXAMPLE } from "../../tests/page/support/program-files.mjs";
import { figure } from "./measure.mjs";

const PLAYED_S = 120;

const { Lab, loadProgram, unwrap } = await headless();

figure("page: program file, loader", gzipSync(readFileSync(buildFuel(ROOT))).length, "B");
for (const profile of ["dev", "release"]) {
  const bytes = await buildExample(profile);
  const loadStart = performance.now();
  const plan = await loadProgram(EXAMPLE, bytes);
  figure(`page: program file, ${profile}, loading`, performance.now() - loadStart, "ms");

  const lab = unwrap(Lab.open({ plan }));
  const playStart = performance.now();
  await lab.seekTime(PLAYED_S * 1e6);
  figure(`page: program file, ${profile}, playing`, (PLAYED_S * 1e3) / (performance.now() - playStart), "times real time");
  assert.deepEqual(lab.programErrors(), []);
  lab.free();
}
