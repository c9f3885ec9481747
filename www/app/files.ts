/**
 * The page's only way to its own files, by their paths in the site. The build of `netsplit.html` replaces this module with
 * `one-file/files.ts`, which has the same exports.
 */

import { h } from "../ui/dom.ts";

export type Glue = typeof import("../netsplit.js");

/** Whether the page is `netsplit.html`. */
export const IS_ONE_FILE: boolean = false;

const inSite = (path: string) => new URL(`../${path}`, import.meta.url);

export const fetchFile = (path: string): Promise<Response> => fetch(inSite(path));

/** The URL for an image's `src`. */
export const imageUrl = (path: string): string | Promise<string> => inSite(path).href;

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

/** Starts the wasm. `again` is 0 for the first instance. Importing the glue under a new URL creates a fresh one. */
export async function loadWasm(again: number): Promise<Glue> {
  const glue: Glue = again === 0 ? await import("../netsplit.js") : await import(inSite(`netsplit.js?again=${again}`).href);
  await glue.default();
  return glue;
}
