// Runs page tests. The files of a folder share one process, and so one Chromium with one compiled wasm.
//   node tests/page/run.mjs quick             a list of lists.mjs
//   node tests/page/run.mjs views app/words   the files whose paths start like this

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { ALL, filesOf } from "./lists.mjs";

/** The folders that take longest. They start first, so that no core is idle at the end. */
const LONG = ["layout", "course/code-editor", "course/catalog", "course/story", "entries/embed", "views/time-bar"];

/**
 * A module that runs a folder's files. Its first test keeps the others waiting until all are declared.
 * @param {string} folder
 * @param {string[]} files
 */
const moduleOf = (folder, files) => `import { test } from "node:test";
  const urls = ${JSON.stringify(files.map((file) => new URL(file, import.meta.url)))};
  const loaded = (async () => { for (const url of urls) await import(url); })();
  test("the files in ${folder}/ load", () => loaded);`;

const names = process.argv.slice(2);
const files = names.length > 0 ? [...new Set(names.flatMap(filesOf))] : ALL;
const scratch = mkdtempSync(join(tmpdir(), "netsplit-"));
const modules = [...new Set(files.map(dirname))].map((folder) => {
  // Node starts the modules in the order of their names.
  const path = join(scratch, `${LONG.includes(folder) ? LONG.indexOf(folder) : ""}${folder.replaceAll("/", "-")}.mjs`);
  writeFileSync(
    path,
    moduleOf(
      folder,
      files.filter((file) => dirname(file) === folder),
    ),
  );
  return path;
});
// Tests often wait for playback, so three at a time suit even two cores.
const { status } = spawnSync(process.execPath, ["--test", "--test-concurrency=3", "--test-reporter=spec", ...modules], {
  stdio: "inherit",
});
rmSync(scratch, { recursive: true });
process.exitCode = status ?? 1;
