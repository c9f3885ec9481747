// What the search finds in a page of the manual.
import { published } from "./paths.mjs";

/** @typedef {import("./sections.mjs").Section} Section */

/** The sidebar's groups whose pages rank last. */
const REFERENCE_GROUPS = ["Reference", "Development"];
/** The chapters of a system's page that explain it. */
const GUIDE_CHAPTERS = ["The problem", "How it works"];
/** Chapters that repeat the titles and questions of lessons, which have entries of their own. */
const LESSON_LISTS = ["What to try", "Tracks"];

/**
 * @param {string} path @param {Section[]} sections @param {import("./layout.mjs").Group[]} contents
 * @returns {import("../../www/manual/entries.ts").Entry[]}
 */
export function pageEntries(path, sections, contents) {
  const file = published(path);
  const pageTitle = sections[0].title;
  const group = contents.find(({ pages }) => pages.some((page) => page.path === path));
  const entries = [];
  let chapter = "";
  for (const { id, title, text, depth, rows } of sections) {
    if (depth === 2) chapter = title;
    const kind = depth === 1 ? "page" : kindOf(group?.name, chapter);
    entries.push({ kind, file, within: pageTitle, id, title, text });
    for (const row of rows) entries.push({ kind: "row", file, within: `${pageTitle} › ${title}`, ...row });
  }
  return entries;
}

/** @param {string | undefined} group @param {string} chapter */
function kindOf(group, chapter) {
  if (REFERENCE_GROUPS.includes(group) || LESSON_LISTS.includes(chapter)) return "reference";
  return GUIDE_CHAPTERS.includes(chapter) ? "guide" : "section";
}
