// The entry of the npm package; scripts/package bundles it with what it imports, the wasm included. Node cannot fetch a file that lies
// beside a module, and Vite's development server does not find one in a package.
import load from "../dist/netsplit.js";
import gzipped from "../dist/netsplit_bg.wasm";

export * from "../dist/netsplit.js";
export { linkOf, openLink } from "./links.js";

let started;

/** Starts the lab. Called again, it starts nothing anew. */
export default function init(source = { module_or_path: unpacked() }) {
  return (started ??= load(source));
}

function unpacked() {
  const stream = new Blob([gzipped]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream, { headers: { "content-type": "application/wasm" } });
}
