/** The course's use of the search. Its engine and entries load when the reader first searches. */

import { fetchFile, pageUrl } from "../../base/download/files.ts";
import { language, t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import { courseEntries, type Entry, manualEntries } from "../search/entries.ts";
import type { Finder } from "../search/finder.ts";
import type { Host } from "./cards.ts";

const finders = new Map<string, Finder | "loading" | "failed">();
/** The catalog that last asked. The reader may close it and open another during the download. */
let waiting: Host | null = null;

/** The search in the page's language. The catalog is drawn again when it has loaded. After a failure, the next key tries again. */
export function finderFor(host: Host) {
  const lang = language();
  waiting = host;
  if (!finders.has(lang)) void tracked(prepare(lang));
  return finders.get(lang) ?? "loading";
}

async function prepare(lang: string) {
  finders.set(lang, "loading");
  const finder = await loadFinder(lang).catch(() => "failed" as const);
  finders.set(lang, finder);
  waiting?.draw();
  if (finder === "failed") finders.delete(lang);
}

export async function loadFinder(lang: string) {
  const site = { fetchFile, pageUrl };
  // Offline, the manual is there only if the reader has used it before.
  const manual = manualEntries(site).catch((): Entry[] => []);
  const course = await courseEntries(site, lang);
  const { Finder } = await import("../search/finder.ts");
  return Finder.of([...course, ...(await manual)], lang, t);
}
