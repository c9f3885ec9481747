// Makes a wasm module compress better. gzip finds a repetition only within 32 kB, so similar functions must stand together.

import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { functionsOf, withNames } from "./wasm-names.mjs";

const WASM_OPT = fileURLToPath(new URL("../node_modules/.bin/wasm-opt", import.meta.url));
/** A stripped module still has the few names that wasm-bindgen adds, in less than this many bytes. */
const FEW_NAMES = 10_000;
/** Below this many bytes, a function's code says more about its likeness to others than its name does. */
const SHORT_CODE = 80;

/**
 * Sorts a module's functions, and drops duplicates and names. It then compresses about 8 % better, and no optimization gains more.
 * A stripped module stays as it is.
 * @param {string} path
 */
export async function sortFunctions(path) {
  const wasm = readFileSync(path);
  const [names] = WebAssembly.Module.customSections(await WebAssembly.compile(wasm), "name");
  if ((names?.byteLength ?? 0) < FEW_NAMES) return;
  // wasm-opt sorts only by name, so each function is named after its key.
  const renamed = (await functionsOf(wasm)).map((each) => ({ ...each, name: sortKey(each) }));
  writeFileSync(path, withNames(wasm, renamed));
  const passes = ["--duplicate-function-elimination", "--reorder-functions-by-name", "--strip-debug"];
  await promisify(execFile)(WASM_OPT, [...passes, path, "--output", path]);
}

/**
 * Puts the instances of one generic function or trait method together, in the order of their code.
 * @param {import("./wasm-names.mjs").WasmFunction} wasmFunction
 */
function sortKey({ index, name, code }) {
  const withoutHash = name.replace(/::h[0-9a-f]{16}.*/, "");
  const withoutType = withoutHash.replace(/^<.* as /, "");
  const family = code.length < SHORT_CODE ? "" : withoutType;
  return `${family}!${code.toString("hex", 0, SHORT_CODE)}!${index}`;
}
