/**
 * The page's only way to its own files, by their paths in the site. The build of `netsplit.html` replaces this module with
 * `entries/one-file/files.ts`, which has the same exports.
 */

import { h } from "../dom.ts";
import { ONLY } from "../published.ts";
import { type Attempt, DownloadError } from "./attempt.ts";
import { filesOf, gluePath, type Module, SMALL_BYTES } from "./modules.ts";

export type Glue = typeof import("../../netsplit.js");

/** Whether the page is `netsplit.html`. */
export const IS_ONE_FILE: boolean = false;

const inSite = (path: string) => new URL(`../${path}`, import.meta.url);

export const fetchFile = (path: string): Promise<Response> => fetch(inSite(path));

/** The URL of a page: `""` for the lab, `embed.html`, or a page of the manual. It may have a query already. */
export const pageUrl = (path: string): URL => inSite(path);

const sheets: Map<string, Promise<unknown>> = new Map();

/** Loads a style sheet once. Await it to avoid showing unstyled content. */
export function loadStyles(path: string): Promise<unknown> {
  const { href } = inSite(path);
  const sheet =
    sheets.get(href) ??
    new Promise((done) => document.head.append(h("link", { rel: "stylesheet", href, onload: done, onerror: done })));
  sheets.set(href, sheet);
  return sheet;
}

/** The code of the full module's current instance, which its workers share. */
let compiled: WebAssembly.Module | null = null;
/** The size of each module when it last arrived. */
const arrivedBytes: Map<Module, number> = new Map();

/** From `scripts/site/bundle.mjs`: the size of the full module. `Content-Length` may be missing, or count compressed bytes. */
declare const WASM_BYTES: number;

export const bytesOf = (module: Module) => (module === null ? WASM_BYTES : (SMALL_BYTES[module] ?? 0));

/** Whether a module has arrived with the size of this page's version. */
export const hasOwnSize = (module: Module) => arrivedBytes.get(module) === bytesOf(module);

/** Starts a module. `again` is 0 for its first instance. Importing the glue under a new URL creates a fresh one. */
export async function loadWasm(module: Module, again: number, attempt: Attempt): Promise<Glue> {
  if (typeof WebAssembly === "undefined") throw new Error("WebAssembly is not available");
  if (module === null && ONLY) throw new DownloadError("left-out");
  attempt.report(0);
  const [glue, { compiling, bytes }] = await Promise.all([importGlue(module, again), downloadWasm(module, attempt)]);
  attempt.signal.throwIfAborted();
  attempt.report(1);
  try {
    const code = await compiling;
    await glue.default({ module_or_path: code });
    arrivedBytes.set(module, bytes);
    if (module === null) compiled = code;
  } catch (error) {
    throw bytes === bytesOf(module) ? error : new DownloadError("damaged");
  }
  return glue;
}

async function importGlue(module: Module, again: number): Promise<Glue> {
  try {
    return await import(inSite(gluePath(module, again)).href);
  } catch (error) {
    // A module that the browser cannot parse gives a SyntaxError.
    throw error instanceof TypeError ? new DownloadError("network") : error;
  }
}

/** Resolves when the last byte has arrived. The compilation may take longer. */
async function downloadWasm(module: Module, { signal, isRetry, report }: Attempt) {
  const disconnected = (): never => {
    throw new DownloadError("network");
  };
  // The signal does not reach a preload, which would keep its share of the connection.
  if (isRetry) document.querySelector("link[rel=preload][href$=wasm]")?.remove();
  // A retry must neither wait for the stalled request's cache entry nor get a damaged copy from it.
  const response = await fetch(inSite(filesOf(module).wasm), { signal, cache: isRetry ? "reload" : "default" }).catch(
    disconnected,
  );
  if (!response.ok) throw new DownloadError(response.status);
  // Count on a clone, because browsers cache the compiled code only for the response that they fetched.
  const reader = response.clone().body?.getReader();
  const compiling = compile(response);
  // A failed download rejects this promise too, and then nothing awaits it.
  compiling.catch(() => {});
  let bytes = 0;
  while (reader) {
    const { value } = await reader.read().catch(disconnected);
    if (!value) break;
    bytes += value.length;
    report(Math.min(bytes / bytesOf(module), 0.99));
  }
  return { compiling, bytes };
}

/** Compiles during the download, unless the host sends the wrong MIME type. */
async function compile(response: Response) {
  const canStream = response.headers.get("content-type") === "application/wasm";
  return canStream ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
}

/** From `scripts/site/bundle.mjs`: the path of the bundle of `app/explorer/worker.ts`. */
declare const EXPLORER_WORKER: string;

/** Starts a worker of the explorer and sends it the compiled wasm; null if the browser refuses. A refusal may also be an `error` event. */
export function startWorker(): Worker | null {
  let worker: Worker | null = null;
  try {
    worker = new Worker(inSite(EXPLORER_WORKER));
    worker.postMessage(compiled);
    return worker;
  } catch {
    worker?.terminate();
    return null;
  }
}
