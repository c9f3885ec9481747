// Divides a page into the places that the outline and the search lead to, and gives each an anchor.
import { anchor } from "./paths.mjs";

/** @typedef {{ id: string, title: string, text: string }} Place */
/** @typedef {Place & { depth: number, titleHtml: string, html: string, rows: Place[] }} Section */

const SECTION = /<h(\d)>(.*?)<\/h\1>(.*?)(?=<h\d>|$)/gs;
/** A table row that defines a name, such as a setting or a key. Reference tables are long, so the search leads to the row. */
const DEFINITION = /<tr>(\s*<td><code>([^<]+)<\/code>(.*?)<\/tr>)/gs;
const ENTITIES = { "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#39;": "'", "&amp;": "&" };

/** @param {string} html of a page that begins with its title @returns {Section[]} */
export function sectionsOf(html) {
  const usedIds = new Set();
  const sections = [];
  for (const [, depth, titleHtml, body] of html.matchAll(SECTION)) {
    const title = textOf(titleHtml);
    // The page's title leaves its anchor to a section of the same name.
    const id = depth === "1" ? "top" : claim(anchor(title), usedIds);
    const rows = [];
    const anchored = body.replaceAll(DEFINITION, (_, cells, name, meaning) => {
      const row = { id: claim(`${id}--${anchor(textOf(name))}`, usedIds), title: textOf(name), text: textOf(meaning) };
      rows.push(row);
      return `<tr id="${row.id}">${cells}`;
    });
    const text = textOf(body.replaceAll(DEFINITION, ""));
    sections.push({ id, title, text, depth: Number(depth), titleHtml, html: anchored, rows });
  }
  return sections;
}

/** Numbers an id that is in use, as GitHub does. @param {string} wanted @param {Set<string>} usedIds gains the result */
function claim(wanted, usedIds) {
  let id = wanted;
  for (let n = 1; usedIds.has(id); n++) id = `${wanted}-${n}`;
  usedIds.add(id);
  return id;
}

/** @param {string} html */
function textOf(html) {
  return html
    .replaceAll(/(?<=[^\s])<\/td>\s*<td[^>]*>(?!<\/td>)/g, " · ")
    .replaceAll(/(?<![.?])<\/td>\s*<\/tr>(?!$)/g, ". ")
    .replaceAll(/<thead>.*?<\/thead>|<[^>]*>/gs, "")
    .replaceAll(/&#?\w+;/g, (entity) => ENTITIES[entity] ?? " ")
    .replaceAll(/\s+/g, " ")
    .trim();
}
