// The entry of the npm package; scripts/npm/package.mjs bundles it with what it imports, the wasm included. Node cannot fetch a file that lies
// beside a module, and Vite's development server does not find one in a package.
import quickJs from "@jitl/quickjs-wasmfile-release-sync/wasm";
import load, { setEngine } from "../dist/netsplit.js";
import gzipped from "../dist/netsplit_bg.wasm";
import { QuickJsEngine } from "../www/app/engine/engine.ts";

export * from "../dist/netsplit.js";
export { linkOf, openLink } from "./links.js";
export { unwrap } from "./unwrap.js";

let started;
let engine;

/** Starts the lab. Called again, it starts nothing anew. */
export default function init(source) {
  return (started ??= load(source ?? { module_or_path: unpacked(gzipped) }));
}

/** Loads the engine once, and lets it run all code. */
export async function loadEngine() {
  await init();
  engine ??= WebAssembly.compileStreaming(unpacked(quickJs)).then((module) => new QuickJsEngine(module, () => true));
  setEngine(await engine);
}

function unpacked(wasm) {
  // Not a Blob, because that of jsdom has no `stream`.
  const stream = new Response(wasm).body.pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream, { headers: { "content-type": "application/wasm" } });
}
