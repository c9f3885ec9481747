// Compiles the package's three wasm files. Node reads them from the disk. Everyone else gets them from a script, because bundlers
// leave such files behind, and Vite's development server does not find one in a package.

/** @typedef {"lab" | "quickJs" | "fuel"} Name */

/**
 * @param {Name} name
 * @returns {Promise<WebAssembly.Module>}
 */
export async function compile(name) {
  const bytes = fromDisk(name);
  return bytes ? WebAssembly.compile(bytes) : WebAssembly.compileStreaming(await fromScript(name));
}

/**
 * Null in a browser, in a bundle, and before Node 20.16.
 * @param {Name} name
 */
function fromDisk(name) {
  try {
    // scripts/npm/module.mjs defines the paths. Each has a hash, so no other file beside a bundle can be mistaken for it.
    return globalThis.process.getBuiltinModule("node:fs").readFileSync(`${import.meta.dirname}/${WASM_PATHS[name]}`);
  } catch {
    return null;
  }
}

/** @param {Name} name */
async function fromScript(name) {
  const { default: embedded } = await import("./wasm/embedded.js");
  const binary = atob(embedded[name]);
  const gzipped = new Uint8Array(binary.length);
  for (let n = 0; n < binary.length; n++) gzipped[n] = binary.charCodeAt(n);
  // Not a Blob, because that of jsdom has no `stream`.
  const stream = new Response(gzipped).body.pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream, { headers: { "content-type": "application/wasm" } });
}
