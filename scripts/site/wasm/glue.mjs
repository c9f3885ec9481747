// Gives a module of the lab its start function, which installs the panic hook. src/browser/web/panic.rs says why the crates have none.

import { readFileSync, writeFileSync } from "node:fs";

/**
 * Exports the function as `start`, and calls it for each new instance.
 * @param {string} path of the glue that wasm-bindgen has written, or of its types
 */
export function addStart(path) {
  const text = readFileSync(path, "utf8").replace("function netsplitStart(", "function start(");
  const started = text.replace("wasm.__wbindgen_start();", "$& start();");
  if (started === text && path.endsWith(".js")) throw new Error("the glue no longer calls `__wbindgen_start`");
  writeFileSync(path, started);
}
