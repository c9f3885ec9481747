/** `base/download/files.ts` for `netsplit.html`: every file comes from the archive, and every page is this one with another query. */

import createGlue from "netsplit:glue";
import { h } from "../../base/dom.ts";
import type * as Site from "../../base/download/files.ts";
import { need, read } from "./archive.ts";

export const IS_ONE_FILE = true;

export const fetchFile: typeof Site.fetchFile = async (path) => {
  const file = await read(path);
  return new Response(file, { status: file ? 200 : 404 });
};

export const pageUrl: typeof Site.pageUrl = (path) => {
  const url = new URL(location.href);
  const hasLinks = url.searchParams.get("links") !== "0";
  url.hash = "";
  url.search = path === "embed.html" ? "embed=1" : path.startsWith("docs/") ? `manual=${path.slice("docs/".length)}` : "";
  // The manual of an embed without links must not lead to the lab either.
  if (!hasLinks && path.startsWith("docs/")) url.searchParams.set("links", "0");
  return url;
};

const sheets: Map<string, Promise<unknown>> = new Map();

/** The security policy lists the hash of each style sheet. */
export const loadStyles: typeof Site.loadStyles = (path) => {
  const sheet = sheets.get(path) ?? need(path).then(async (file) => document.head.append(h("style", null, await file.text())));
  sheets.set(path, sheet);
  return sheet;
};

/** Nothing is downloaded. */
export const bytesOf: typeof Site.bytesOf = () => 0;

export const hasOwnSize: typeof Site.hasOwnSize = () => true;

let current: ReturnType<typeof createGlue> | null = null;

export const loadWasm: typeof Site.loadWasm = async () => {
  // All instances share one script here, so a late trap in an abandoned one would look like a trap in the new one.
  current?.retire();
  const glue = createGlue();
  current = glue;
  await glue.default({ module_or_path: await (await need("netsplit_bg.wasm")).arrayBuffer() });
  return glue;
};

/** The security policy allows no script besides this one. */
export const startWorker: typeof Site.startWorker = () => null;
