// Compiles `src/browser/fuel/`, the loader of program files, to a wasm file of its own.

import { execFileSync } from "node:child_process";
import { join } from "node:path";

const WASM = "wasm32-unknown-unknown";

/**
 * @param {string} root the repository
 * @returns {string} the path of the wasm file
 */
export function buildFuel(root) {
  const target = ["--package", "netsplit-fuel", "--crate-type", "cdylib", "--target", WASM, "--profile", "fuel"];
  execFileSync("cargo", ["rustc", "--quiet", "--locked", ...target], { cwd: root, stdio: "inherit" });
  return join(process.env.CARGO_TARGET_DIR ?? join(root, "target"), WASM, "fuel/netsplit_fuel.wasm");
}
