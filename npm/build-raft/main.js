// The command `netsplit-page build-raft`. It compiles a student's Raft with the stand-ins beside this file to a program file.

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { findLayout } from "./layout.js";
import { overlayOf } from "./overlay.js";

/** The first minor version of Go that compiles for WASI. */
const OLDEST_GO = 21;

/** @param {string} folder the student's @param {string} file the result */
export function buildRaft(folder, file = "raft.wasm") {
  if (!file.endsWith(".wasm")) throw new Error(`the name of the result must end in .wasm, unlike ${file}.`);
  const layout = findLayout(folder);
  checkGo();
  const { files, main } = overlayOf(layout);
  const scratch = mkdtempSync(join(tmpdir(), "netsplit-raft-"));
  try {
    const args = ["build", "-buildvcs=false", "-overlay", writeOverlay(files, scratch), "-o", resolve(file), main];
    const env = { ...process.env, GOOS: "wasip1", GOARCH: "wasm" };
    const { status } = spawnSync("go", args, { cwd: layout.root, env, stdio: "inherit" });
    if (status !== 0) throw new Error(`Go could not build ${layout.raft}. The paths above begin in ${layout.root}.`);
  } finally {
    rmSync(scratch, { recursive: true });
  }
  console.log(`Built ${file} from ${layout.raft}. To test it or to watch it, run:
  npx --no -- netsplit-page test ${file}
  npx --no -- netsplit-page serve --program ${file}`);
}

function checkGo() {
  const { error, stdout } = spawnSync("go", ["version"], { encoding: "utf8" });
  if (error) throw new Error(`this command needs Go 1.${OLDEST_GO} or later, and there is no go on the PATH.`);
  const [version, minor] = /\bgo1\.(\d+)\S*/.exec(stdout) ?? [];
  if (Number(minor) < OLDEST_GO) throw new Error(`this command needs Go 1.${OLDEST_GO} or later, but the PATH has ${version}.`);
}

/**
 * Returns the path of the list that Go reads.
 * @param {Map<string, string | null>} files
 * @param {string} scratch an empty folder
 */
function writeOverlay(files, scratch) {
  /** @type {Record<string, string>} */
  const replacements = {};
  for (const [n, [path, text]] of [...files].entries()) {
    replacements[path] = text === null ? "" : join(scratch, `${n}.go`);
    if (text !== null) writeFileSync(replacements[path], text);
  }
  const list = join(scratch, "overlay.json");
  writeFileSync(list, JSON.stringify({ Replace: replacements }));
  return list;
}
