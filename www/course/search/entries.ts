/** What the search can find. `scripts/manual/` writes the entries of the course and of the manual into a file each. */

import type * as Files from "../../base/download/files.ts";

/** The way to the site's files, which differs in `netsplit.html`. */
export type Site = Pick<typeof Files, "fetchFile" | "pageUrl">;

/** A `scenario` is no lesson, a `term` is from a glossary, and a `question` is an interview question. */
type CourseKind = "lesson" | "scenario" | "playground" | "term" | "question";
/** A `guide` explains a system, a `reference` is for look-up or for contributors, and a table's `row` defines a name. */
const MANUAL_KINDS = ["guide", "page", "section", "reference", "row"] as const;

export type Entry = {
  kind: CourseKind | (typeof MANUAL_KINDS)[number];
  /** The page's path in the site. */
  file: string;
  /** The anchor in that page. For a scenario, that is its id. */
  id: string;
  /** The name of its system, or the titles of its page and, for a row, of its section. */
  within: string;
  title: string;
  /** Shown with the title. */
  text: string;
  keywords?: string[];
  /** The names of its system, track and kind. */
  groups?: string[];
  /** Searched but not shown, because it answers the entry's question. */
  answer?: string;
};

export const isInManual = (entry: Entry) => MANUAL_KINDS.some((kind) => kind === entry.kind);

export const courseEntries = (site: Site, lang: string) => read(site, `data/search/${lang}.json`);

export const manualEntries = (site: Site) => read(site, "docs/search.json");

async function read(site: Site, path: string): Promise<Entry[]> {
  const response = await site.fetchFile(path);
  return response.json();
}
