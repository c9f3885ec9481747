/**
 * A worker of the explorer. It gets the compiled wasm, the engine or the file if the run has a program, a query, and then tasks, each of which it
 * answers with a report.
 * `scripts/site/bundle.mjs` bundles it with its own copy of the glue, so it loads no other file, except for the host of a Go program.
 */

import { initSync, onPanic, type Result, Searcher, setEngine, setProgramFile } from "../../netsplit.js";
import { CompiledFile } from "../engine/compiled/file.ts";
import { QuickJsEngine } from "../engine/engine.ts";
import type { Facts } from "../engine/go/facts.ts";

/** From `scripts/site/bundle.mjs`: the path of the bundle of `engine/go/file.ts`. */
declare const GO_HOST: string;

/** `ready` follows the query. `failure` is the worker's last message. */
export type FromWorker = { ready: true } | { report: Uint8Array } | { failure: string };

/** QuickJS's wasm and the only code that it may run, or a program file's name and its metered module, if the reader has allowed one. */
export type AllowedCode =
  { module: WebAssembly.Module; code: string } | { module: WebAssembly.Module | undefined; file: string; go?: Facts };

type ToWorker = WebAssembly.Module | AllowedCode | Uint8Array;

const send = (message: FromWorker) => postMessage(message);

let searcher: Searcher | null = null;
/** The work on all messages so far. A task that arrives early waits for it. */
let work = Promise.resolve();

self.onmessage = ({ data }: MessageEvent<ToWorker>) => {
  work = work.then(() => handle(data)).catch((error) => send({ failure: String(error) }));
};

async function handle(data: ToWorker) {
  if ("code" in data) {
    setEngine(new QuickJsEngine(data.module, (code) => code === data.code));
  } else if ("file" in data) {
    if (data.module) setProgramFile(data.file, await fileOf(data.file, data.module, data.go));
  } else if (!(data instanceof Uint8Array)) {
    initSync({ module: data });
    onPanic(({ message }) => send({ failure: message }));
  } else if (!searcher) {
    searcher = need(Searcher.open(data));
    send({ ready: true });
  } else {
    // Browsers end a busy worker only after seconds, so the task runs in slices.
    send({ report: need(await searcher.run(data)) });
  }
}

async function fileOf(name: string, module: WebAssembly.Module, go: Facts | undefined) {
  if (!go) return new CompiledFile(name, module);
  const { GoFile }: typeof import("../engine/go/file.ts") = await import(new URL(`../${GO_HOST}`, location.href).href);
  return new GoFile(name, module, go);
}

function need<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}
