// The manual's table of contents, from the README's table "Manual".
import { marked } from "marked";

/** @typedef {{ shelf: string, name: string, pages: { title: string, path: string }[] }} Group a row of that table */

export const GUIDE = "Guide";
/** The sidebar folds these shelves, and the search ranks them last. */
export const OTHER_SHELVES = ["Reference", "Development"];

/** @param {string} readme @returns {Group[]} */
export function contentsOf(readme) {
  const [, manual = ""] = readme.split(/^## Manual$/m);
  const table = marked.lexer(manual).find(({ type }) => type === "table");
  if (!table) throw new Error('README.md needs a table of pages under "## Manual"');
  const groups = [];
  for (const [subject, list] of table.rows) {
    const links = list.tokens.filter(({ type }) => type === "link");
    groups.push({ ...placeOf(subject.text), pages: links.map(({ text, href }) => ({ title: text, path: href })) });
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
