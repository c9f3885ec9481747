// Finds the wasm of the npm package. Unlike the published page's, it has the calls behind `netsplit/testing`.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The folder into which `scripts/build` writes that wasm and its glue. */
export const PACKAGE_WASM = fileURLToPath(new URL("../../target/npm-wasm", import.meta.url));

/**
 * The folder with the package's wasm for a built site. A development site has those calls itself.
 * @param {string} site
 */
export function wasmFolderFor(site) {
  return readFileSync(join(site, "netsplit.js"), "utf8").includes("class Simulation ") ? site : PACKAGE_WASM;
}
