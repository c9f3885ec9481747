// The entry of the npm package. scripts/npm/module.mjs bundles it with what it imports.
import load, { initSync, Lab, setEngine, setProgramFile } from "../dist/netsplit.js";
import { compileFile } from "../www/app/engine/compiled/loader.ts";
import { QuickJsEngine } from "../www/app/engine/engine.ts";
import * as goHost from "../www/app/engine/go/file.ts";
import { unwrap } from "./unwrap.js";
import { compile } from "./wasm.js";

export * from "../dist/netsplit.js";
export { linkOf, openLink } from "./links.js";
export { unwrap } from "./unwrap.js";

let started;
let engine;
let fuel;

/** Starts the lab. Called again, it starts nothing anew. */
export default function init(source) {
  return (started ??= source ? load(source) : startLab());
}

async function startLab() {
  const module = await compile("lab");
  // `load` makes Node load its HTTP client, which takes 50 ms. A browser may refuse `initSync` for so large a module.
  return globalThis.process?.release?.name === "node" ? initSync({ module }) : load({ module_or_path: module });
}

/** Loads the engine once, and lets it run all code. */
export async function loadEngine() {
  await init();
  engine ??= compile("quickJs").then((module) => new QuickJsEngine(module, () => true));
  setEngine(await engine);
}

/** Checks and meters a program file, lets all runs that name it execute it, and returns the plan of its playground. */
export async function loadProgram(name, bytes, choice = {}) {
  // A test runner's sandbox has classes of its own, so `instanceof` would not do.
  const isBuffer = Object.prototype.toString.call(bytes) === "[object ArrayBuffer]";
  if (typeof name !== "string" || name === "" || !(isBuffer || ArrayBuffer.isView(bytes)))
    throw new TypeError('Call it as loadProgram("node.wasm", await readFile(path)).');
  await init();
  fuel ??= compile("fuel");
  const content = isBuffer ? new Uint8Array(bytes) : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const file = await compileFile(await fuel, name, content, async () => goHost);
  if (file.go && !file.go.described) file.choice = goHost.completeChoice(name, file.go, choice);
  const playground = unwrap(Lab.open({ scenario: "own/play" }));
  try {
    const plan = playground.planWithFile(name, file);
    if (plan.ok) setProgramFile(name, file);
    else plan.error.message = `${name} cannot run: ${plan.error.message}`;
    return unwrap(plan);
  } finally {
    playground.free();
  }
}
