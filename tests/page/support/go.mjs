/** Go programs, built with the toolchains that `scripts/setup go` has found or installed. */
import { execFile, execFileSync } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { ROOT } from "./harness.mjs";

/** The paths of the command `go`, the oldest version first. */
export const TOOLCHAINS = execFileSync(join(ROOT, "scripts/testing/go-toolchains"), { encoding: "utf8" }).trim().split("\n");

export const QUIRKS = await readFile(join(ROOT, "tests/page/support/go/quirks.go"), "utf8");
/** The example, which never retries. */
export const FORGETFUL = await readFile(join(ROOT, "examples/nodes/broadcast.go"), "utf8");
export const RETRYING = FORGETFUL.replace("const retries = false", "const retries = true");

/** @type {Map<string, Promise<Buffer>>} */
const built = new Map();

/**
 * @param {string} source the file `main.go`
 * @param {{ go?: string, system?: string, flags?: string[] }} options by default, the newest Go builds for WASI
 */
export function buildGo(source, { go = TOOLCHAINS.at(-1), system = "wasip1", flags = [] } = {}) {
  const key = JSON.stringify([source, go, system, flags]);
  if (!built.has(key)) built.set(key, build(source, go, system, flags));
  return built.get(key);
}

/** @param {string} source @param {string} go @param {string} system @param {string[]} flags */
async function build(source, go, system, flags) {
  const folder = await mkdtemp(join(tmpdir(), "go-"));
  try {
    await writeFile(join(folder, "main.go"), source);
    const env = { ...process.env, GOOS: system, GOARCH: "wasm", GOTOOLCHAIN: "local", GOROOT: "", GOFLAGS: "", CGO_ENABLED: "0" };
    await promisify(execFile)(go, ["build", "-o", "node.wasm", ...flags, "main.go"], { cwd: folder, env });
    return await readFile(join(folder, "node.wasm"));
  } finally {
    await rm(folder, { recursive: true });
  }
}
