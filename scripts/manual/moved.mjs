// Where the subjects of released addresses are now. `www/entries/manual/moved.ts` takes the reader there.
import { readFileSync } from "node:fs";
import { posix } from "node:path";

/** @typedef {{ page: string, anchor: string, target: string }} Redirect both paths are in the repository */

const SHELF = /^docs\/(reference|development)\//;

/**
 * A page that was joined with another has that one as its successor.
 * A page in `docs/reference/` or `docs/development/` succeeds the page of the same name in `docs/`.
 * If the guide still has that page, only the anchors that it lacks lead on.
 * @param {string[]} documents paths in the repository @returns {Map<string, string>} the successor of each old path
 */
export function successorsOf(documents) {
  const successors = new Map();
  for (const { page, anchors, target } of readRows()) {
    if (anchors.length === 0) successors.set(page, target);
  }
  for (const path of [...documents, ...successors.keys()]) {
    if (!SHELF.test(path) || !path.endsWith(".md")) continue;
    const earlier = path.replace(SHELF, "docs/");
    const hasMovedBack = documents.includes(earlier) && !documents.includes(path);
    if (!hasMovedBack && !successors.has(earlier)) successors.set(earlier, path);
  }
  return successors;
}

/** @returns {Redirect[]} the anchors in `redirects.txt` */
export function readRedirects() {
  return readRows().flatMap(({ page, anchors, target }) => anchors.map((anchor) => ({ page, anchor, target })));
}

/** @returns {{ page: string, anchors: string[], target: string }[]} */
function readRows() {
  const table = readFileSync(new URL("redirects.txt", import.meta.url), "utf8");
  const rows = [];
  for (const row of table.match(/^[^#\n].*/gm) ?? []) {
    const [old, place] = row.split(" -> ");
    const [page, ...anchors] = old.split(" ");
    rows.push({ page, anchors, target: place.startsWith("#") ? page + place : place });
  }
  return rows;
}

/** What a reader without JavaScript sees. @param {string} from @param {string} to @returns {string} Markdown */
export function movedNotice(from, to) {
  return `# Moved\n\nThis page has [moved](${posix.relative(posix.dirname(from), to)}).`;
}
