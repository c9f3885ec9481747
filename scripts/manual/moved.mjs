// Where the subjects of released addresses are now. `www/entries/manual/moved.ts` takes the reader there.
import { readFileSync } from "node:fs";
import { posix } from "node:path";

/** @typedef {{ page: string, anchor: string, target: string }} Redirect both paths are in the repository */

const SHELF = /^docs\/(reference|development)\//;
const RENAMED = [["docs/stores.md", "docs/systems/store.md"]];

/**
 * A page in `docs/reference/` or `docs/development/` succeeds the page of the same name in `docs/`.
 * If the guide still has that page, only the anchors that it lacks lead on.
 * @param {string[]} documents paths in the repository @returns {Map<string, string>} the successor of each old path
 */
export function successorsOf(documents) {
  const successors = new Map(RENAMED);
  for (const path of documents) {
    if (SHELF.test(path) && path.endsWith(".md")) successors.set(path.replace(SHELF, "docs/"), path);
  }
  return successors;
}

/** @returns {Redirect[]} the table `redirects.txt` */
export function readRedirects() {
  const table = readFileSync(new URL("redirects.txt", import.meta.url), "utf8");
  const redirects = [];
  for (const row of table.match(/^[^#\n].*/gm) ?? []) {
    const [old, place] = row.split(" -> ");
    const [page, ...anchors] = old.split(" ");
    const target = place.startsWith("#") ? page + place : place;
    for (const anchor of anchors) redirects.push({ page, anchor, target });
  }
  return redirects;
}

/** What a reader without JavaScript sees. @param {string} from @param {string} to @returns {string} Markdown */
export function movedNotice(from, to) {
  return `# Moved\n\nThis page has [moved](${posix.relative(posix.dirname(from), to)}).`;
}
