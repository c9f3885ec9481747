/**
 * Chooses the wasm module for an address. A published site has a small one for each system besides the full one.
 * A module is named after its system, and null stands for the full one. A shared module has several systems, and reads lesson files.
 */

import { h } from "../dom.ts";
import { withoutPunctuation } from "../link-punctuation.ts";
import { ONLY } from "../published.ts";
import { systemOfLink } from "./link-system.ts";

export type Module = string | null;

const meta = document.querySelector<HTMLMetaElement>("meta[name=modules]");

/** From `scripts/site/modules.mjs`: the size of each small module, in bytes. */
export const SMALL_BYTES: Record<string, number> = JSON.parse(meta?.content || "{}");

/** From the same script: the systems of each shared module. The smaller one is first. */
const SHARED: Record<string, string[]> = JSON.parse(meta?.dataset.shared || "{}");

/** Whether the address asks for a shared module in place of a system's own. */
export const SHARES_MODULE = /[?&]cores=[18]/.test(location.search);

/** The shared module that this page may load. A copy with only some systems has at most one. */
export const SHARED_MODULE = Object.keys(SHARED).at(location.search.includes("cores=8") ? -1 : 0) ?? "";
export const SHARED_SYSTEMS = SHARED[SHARED_MODULE] ?? [];

/** The paths of a module's glue and wasm in the site. */
export function filesOf(module: Module) {
  const name = module === null ? "netsplit" : `modules/${module}`;
  return { glue: `${name}.js`, wasm: `${name}_bg.wasm` };
}

/** The path of the glue of a module's instance, counted from 0. */
export const gluePath = (module: Module, again: number) => filesOf(module).glue + (again === 0 ? "" : `?again=${again}`);

/** The small module that opens an address, if there is one. */
export async function moduleOf(hash: string): Promise<Module> {
  const name = /^#v\d+\./.test(hash) ? await systemOfLink(hash) : systemNamedBy(hash);
  const own = Object.hasOwn(SMALL_BYTES, name) ? name : null;
  // Without the full module, a shared one is the only hope for a link with a lesson.
  const mayBeShared = SHARED_SYSTEMS.includes(name) || (name === "" && ONLY && SHARED_SYSTEMS.length > 0);
  return mayBeShared && (!own || SHARES_MODULE) ? SHARED_MODULE : own;
}

function systemNamedBy(hash: string): string {
  // The catalog and a list of lessons lie over the opening.
  const isHome = /^#?(scenarios)?(\?|$)/.test(hash) || hash.endsWith("/lessons");
  const [system = ""] = (isHome ? (document.documentElement.dataset.home ?? "") : hash.slice(1)).split(/[/?]/, 1);
  return system;
}

let first: Promise<Module> | null = null;

/** The module of the page's first address, or the full one if the service worker has stored it. */
export function firstModule() {
  return (first ??= chooseFirstModule());
}

async function chooseFirstModule(): Promise<Module> {
  const module = await moduleOf(withoutPunctuation(location.hash));
  return module === null || (await isFullStored()) ? null : module;
}

/** Starts the download of the first module, ahead of the scripts that need it. They keep priority. */
export async function preloadFirstModule() {
  const module = await firstModule();
  if (module === null && ONLY) return;
  const { glue, wasm } = filesOf(module);
  document.head.append(
    h("link", { rel: "preload", href: wasm, as: "fetch", type: "application/wasm", crossorigin: "", fetchpriority: "low" }),
    h("link", { rel: "modulepreload", href: glue }),
  );
}

export async function isFullStored() {
  try {
    return Boolean(navigator.serviceWorker.controller && (await caches.match(filesOf(null).wasm)));
  } catch {
    // The browser or a sandbox offers no workers.
    return false;
  }
}
