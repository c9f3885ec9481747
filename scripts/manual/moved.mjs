// Where the subjects of released addresses are now. `www/entries/manual/moved.ts` takes the reader there.
import { posix } from "node:path";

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

/** What a reader without JavaScript sees. @param {string} from @param {string} to @returns {string} Markdown */
export function movedNotice(from, to) {
  return `# Moved\n\nThis page has [moved](${posix.relative(posix.dirname(from), to)}).`;
}
