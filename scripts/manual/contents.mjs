// The manual's table of contents, from the table in docs/README.md.
import { posix } from "node:path";
import { marked } from "marked";
import { CONTENTS } from "./paths.mjs";

/** @typedef {{ shelf: string, name: string, pages: { title: string, path: string }[] }} Group a row of that table */

export const GUIDE = "Guide";
/** The sidebar folds these shelves, and the search ranks them last. */
export const OTHER_SHELVES = ["Reference", "Development"];

/** @param {string} markdown of the page `CONTENTS` @returns {Group[]} */
export function contentsOf(markdown) {
  const table = marked.lexer(markdown).find(({ type }) => type === "table");
  if (!table) throw new Error(`${CONTENTS} needs a table of pages`);
  const groups = [];
  for (const [subject, list] of table.rows) {
    const links = list.tokens.filter(({ type }) => type === "link");
    const pages = links.map(({ text, href }) => ({ title: text, path: posix.join("docs", href) }));
    groups.push({ ...placeOf(subject.text), pages });
  }
  return groups;
}

/** A subject outside the guide begins with its shelf, as in "Reference: Systems". @param {string} subject */
function placeOf(subject) {
  const [shelf, name = shelf] = subject.split(": ");
  return OTHER_SHELVES.includes(shelf) ? { shelf, name } : { shelf: GUIDE, name: subject };
}

/** @param {string} path of a document in the repository @param {Group[]} contents */
export function shelfOf(path, contents) {
  for (const { shelf, pages } of contents) {
    if (pages.some((page) => page.path === path)) return shelf;
  }
  return GUIDE;
}
