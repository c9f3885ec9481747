// Turns a document into HTML whose links point into the site.
import { posix } from "node:path";
import { marked } from "marked";
import { ANIMATION, FIRST_FRAME, linkFrom, PICTURES, published } from "./paths.mjs";

/** What looks like a scenario's id, with an optional seed, and is not part of a file's path. */
const SCENARIO_ID = /(?<![\w/.-])([a-z]+\/[a-z0-9-]+)(?![\w/-]|\.\w)(\?seed=\d+)?/g;
/** Links and headings are matched too, so that the code in them gets no second link. */
const CODE = /<a href.*?<\/a>|<h\d>.*?<\/h\d>|<code.*?<\/code>/gs;

/**
 * @param {string} path of the document in the repository
 * @param {string} markdown
 * @param {Set<string>} scenarios the ids of the built-in scenarios
 * @returns {{ html: string, pictures: string[] }} the HTML, and the tested pictures that it shows
 */
export function render(path, markdown, scenarios) {
  const pictures = [];
  const html = marked.parse(markdown, {
    async: false,
    walkTokens(token) {
      if (token.type !== "link" && token.type !== "image") return;
      if (URL.canParse(token.href) || token.href.startsWith("#")) return;
      const target = posix.join(posix.dirname(path), token.href).replace(ANIMATION, FIRST_FRAME);
      if (target.startsWith(PICTURES)) pictures.push(target);
      token.href = linkFrom(path, published(target));
    },
  });
  const lab = linkFrom(path, "index.html");
  const linked = html.replaceAll(CODE, (element) =>
    element.startsWith("<code") ? linkScenarios(element, scenarios, lab) : element,
  );
  const labeled = linked.replaceAll(/<table>.*?<\/table>/gs, labelCells);
  // Horizontally scrolling blocks must be reachable by keyboard.
  return { html: labeled.replaceAll(/<(pre|table)>/g, '<$1 tabindex="0">'), pictures };
}

/** @param {string} code as HTML @param {Set<string>} scenarios @param {string} lab the link to the lab */
function linkScenarios(code, scenarios, lab) {
  return code.replaceAll(SCENARIO_ID, (address, id) =>
    scenarios.has(id) ? `<a href="${lab}#${address}">${address}</a>` : address,
  );
}

/** A phone shows the cells of a row below each other, so those after the first carry their column's name. @param {string} table as HTML */
function labelCells(table) {
  const names = [...table.matchAll(/<th\b[^>]*>(.*?)<\/th>/g)].map(([, name]) => name.replaceAll(/<[^>]*>/g, ""));
  if (names.length <= 2) return table;
  let cell = 0;
  return table.replaceAll("<td", () => {
    const column = cell++ % names.length;
    return column === 0 ? "<td" : `<td data-column="${names[column]}"`;
  });
}
