/**
 * The language of the page. English texts are inline, `t("Send a request…")`; every other language is one file,
 * `data/words/<code>.json`, which is loaded on demand:
 *
 * - `page`: the page's texts, keyed by their English version;
 * - `lab`: the lab's sentences by their keys, and the scenarios' texts; they are handed on to the lab.
 *
 * Importing modules run only after the initial language has loaded.
 */

import type { Lang } from "../netsplit.js";
import { DownloadError, STALL_MS } from "./download/attempt.ts";
import { fetchFile } from "./download/files.ts";
import { firstModule, type Module } from "./download/modules.ts";
import { stored } from "./preferences.ts";

type Texts = { page: Record<string, string>; lab: Record<string, string>; isPart?: boolean };

/** Languages by their native names. */
export const LANGUAGES = { en: "English", de: "Deutsch" } as Record<Lang, string>;

const ENGLISH = { page: {}, lab: {} };

let code: Lang = "en";
let texts: Texts = ENGLISH;

/** The code of the language, as `Intl` and HTML's `lang` take it. */
export const language = () => code;

/** The translations to pass to the lab. */
export const labTexts = () => texts.lab;

/** The texts that a small module needs, or all. */
async function textsIn(wanted: Lang, module: Module): Promise<Texts> {
  const response = await fetchFile(module === null ? `data/words/${wanted}.json` : `modules/${module}.${wanted}.json`);
  if (!response.ok) throw new DownloadError(response.status);
  return { ...(await response.json()), isPart: module !== null };
}

/** Adds the texts of a further module, if the page started with those of a small one. */
export async function addTexts(module: Module) {
  if (!texts.isPart) return;
  const more = await textsIn(code, module).catch((error) => {
    throw error instanceof DownloadError ? error : new DownloadError("network");
  });
  // A change of language may have loaded all texts meanwhile.
  if (texts.isPart) texts = { ...more, lab: { ...texts.lab, ...more.lab } };
}

/**
 * Translates a text. `{name}` inserts an argument, and `{n|event|events}` picks a plural form. Numbers are localized; pass a
 * string to control the digits. A trailing `#word` is hidden, and distinguishes texts that are identical only in English.
 */
export function t(english: string, args: Record<string, string | number> = {}) {
  return fill(texts.page[english] ?? english.replace(/#\w+$/, ""), args);
}

/** Inserts the arguments into a text that is translated already. */
export function fill(template: string, args: Record<string, string | number> = {}) {
  return template.replace(/\{(\w+)(?:\|([^|}]*)\|([^|}]*))?\}/g, (all, name: string, one, many) => {
    const value = args[name];
    if (value === undefined) return all;
    if (one !== undefined) return value === 1 ? one : many;
    return typeof value === "number" ? numbers(value) : value;
  });
}

/** The cached number format for the current language. */
let format: { code: Lang; format: Intl.NumberFormat } | null = null;

export function numbers(value: number) {
  if (format?.code !== code) format = { code, format: new Intl.NumberFormat(code) };
  return format.format.format(value);
}

/**
 * Loads a language, and keeps the current one if the download fails or stalls.
 * @returns whether it succeeded
 */
export async function speak(wanted: Lang, module: Module = null): Promise<boolean> {
  const stalled = () => new Promise<null>((done) => setTimeout(done, STALL_MS, null));
  // Offline, the service worker may have only the complete file.
  const load = () => textsIn(wanted, module).catch(() => (module === null ? null : textsIn(wanted, null).catch(() => null)));
  const loaded = wanted === "en" ? ENGLISH : await Promise.race([load(), stalled()]);
  if (!loaded) return false;
  texts = loaded;
  code = wanted;
  document.documentElement.lang = code;
  return true;
}

/** Translates the region labels in the static HTML. */
export function nameRegions(root: Element) {
  for (const region of root.querySelectorAll("[data-label]")) {
    region.setAttribute("aria-label", t((region as HTMLElement).dataset.label ?? ""));
  }
}

/** The language from the URL, else the user's setting, else the browser's. */
function preferred() {
  const known = (each: string): each is Lang => Object.hasOwn(LANGUAGES, each);
  const asked = [new URLSearchParams(location.search).get("lang"), stored().lang, ...navigator.languages];
  return asked.map((each) => each?.split("-")[0] ?? "").find(known) ?? "en";
}

/** Loads the language that the page starts in. */
export async function speakPreferred() {
  if (preferred() !== "en") await speak(preferred(), await firstModule());
}

let lastImport: Promise<unknown> = Promise.resolve();

/**
 * If two dynamic imports that depend on the `await` below overlap, WebKit resolves one before its modules have run (WebKit bug
 * 242740). So `scripts/site/bundle.mjs` passes all of them through here.
 */
export function importInTurn(load: () => Promise<unknown>) {
  return navigator.vendor.startsWith("Apple") ? (lastImport = lastImport.then(load, load)) : load();
}

// The one-file copy calls this from its entry point instead; see `scripts/site/one-file.mjs`.
await speakPreferred();
