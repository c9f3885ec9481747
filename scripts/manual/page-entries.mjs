// What the search finds in a page of the manual.
import { GUIDE, shelfOf } from "./contents.mjs";
import { published } from "./paths.mjs";

/** @typedef {import("./sections.mjs").Section} Section */

/** The chapters of a system's page that explain it. */
const GUIDE_CHAPTERS = ["The problem", "How it works"];

/**
 * @param {string} path @param {Section[]} sections @param {import("./contents.mjs").Group[]} contents
 * @returns {import("../../www/course/search/entries.ts").Entry[]}
 */
export function pageEntries(path, sections, contents) {
  const file = published(path);
  const pageTitle = sections[0].title;
  const shelf = shelfOf(path, contents);
  const entries = [];
  let chapter = "";
  for (const { id, title, text, depth, rows } of sections) {
    if (depth === 2) chapter = title;
    const kind = kindOf(shelf, chapter);
    entries.push({ kind, file, within: pageTitle, id, title, text });
    for (const row of rows) entries.push({ kind: "row", file, within: `${pageTitle} › ${title}`, ...row });
  }
  return entries;
}

/** @param {string} shelf @param {string} chapter is empty for a page's opening */
function kindOf(shelf, chapter) {
  if (shelf !== GUIDE) return "reference";
  if (chapter === "") return "page";
  return GUIDE_CHAPTERS.includes(chapter) ? "guide" : "section";
}
