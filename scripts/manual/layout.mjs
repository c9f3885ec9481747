// The frame around a page of the manual: header, sidebar, outline and search dialog. It can be read without www/entries/manual/.
import { GUIDE, OTHER_SHELVES, shelfOf } from "./contents.mjs";
import { CONTENTS, linkFrom, published } from "./paths.mjs";

/** @typedef {import("./sections.mjs").Section} Section */
/** @typedef {import("./contents.mjs").Group} Group */
/** @typedef {import("./moved.mjs").Redirect} Redirect */
/** @typedef {{ successor?: string, isWhole?: boolean, redirects?: Redirect[] }} Move where some of a page's sections are now, or all */

const POLICY =
  "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'self'; img-src 'self' data:; frame-src 'self'; base-uri 'none'; form-action 'none'";

/**
 * The sidebar and the outline are popovers, which the style sheet shows as columns where they fit.
 * @param {string} path of the document in the repository @param {Section[]} sections @param {Group[]} contents
 * @param {Move} move
 */
export function page(path, sections, contents, move) {
  const hasFigures = sections.some(({ html }) => html.includes("<netsplit-figure"));
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8" />
<meta http-equiv="Content-Security-Policy" content="${POLICY}" />
<meta http-equiv="X-DNS-Prefetch-Control" content="off" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>${sections[0].title} · Netsplit manual</title>
<link rel="icon" href="data:," />
<link rel="stylesheet" href="${linkFrom(path, "styles/manual.css")}" />
<script defer src="${linkFrom(path, "docs/manual.js")}"></script>
${hasFigures ? `<script src="${linkFrom(path, "figure.js")}"></script>` : ""}
<header>
<a class="skip" href="#top">Skip to the text</a>
<a class="home" href="${linkFrom(path, "docs/index.html")}">Netsplit manual</a>
<button popovertarget="manual-contents">Contents</button>
<button popovertarget="manual-outline">On this page</button>
<button id="manual-search" aria-haspopup="dialog" aria-keyshortcuts="Control+K Meta+K" hidden>Search <kbd aria-hidden="true">Ctrl K</kbd></button>
</header>
<nav id="manual-contents" aria-label="Contents" popover>
<a class="lab" href="${linkFrom(path, "index.html")}">Open the lab</a>
${pageLink(path, { title: "Overview", path: "README.md" })}
${sidebarShelf(path, GUIDE, contents)}
${OTHER_SHELVES.map((shelf) => foldedShelf(path, shelf, contents)).join("\n")}
${pageLink(path, { title: "All pages", path: CONTENTS })}
</nav>
${successorLink(path, move)}${(move.redirects ?? []).map(redirectLink).join("")}
<nav id="manual-outline" aria-label="On this page" popover>
<p>On this page</p>
<ul>${sections.map(outlineItem).join("")}</ul>
</nav>
<main>
${sections.map(sectionHtml).join("")}</main>
<dialog aria-label="Search">
<div><input type="search" aria-label="Search manual and course" placeholder="Search manual and course" maxlength="200" autocapitalize="off" spellcheck="false" /><button>Close</button></div>
<p role="status"></p>
<ol></ol>
</dialog>
</html>
`;
}

/** @param {string} from @param {Move} move */
function successorLink(from, { successor, isWhole }) {
  if (!successor) return "";
  return `<a id="manual-successor" href="${linkFrom(from, published(successor))}"${isWhole ? " data-whole" : ""} hidden></a>`;
}

/** @param {Redirect} redirect */
function redirectLink({ page, anchor, target }) {
  return `<a id="${anchor}" href="${linkFrom(page, published(target))}" data-redirect hidden></a>`;
}

/** A shelf is open on its own pages. @param {string} from @param {string} shelf @param {Group[]} contents */
function foldedShelf(from, shelf, contents) {
  const open = shelfOf(from, contents) === shelf ? " open" : "";
  return `<details${open}><summary>${shelf}</summary>${sidebarShelf(from, shelf, contents)}</details>`;
}

/** @param {string} from @param {string} shelf @param {Group[]} contents */
function sidebarShelf(from, shelf, contents) {
  const groups = contents.filter((group) => group.shelf === shelf);
  return groups.map((group) => sidebarGroup(from, group)).join("\n");
}

/** @param {string} from @param {Group} group */
function sidebarGroup(from, { shelf, name, pages }) {
  const items = pages.map((each) => `<li>${pageLink(from, each)}</li>`);
  const heading = name === shelf ? "" : `<p>${name}</p>`;
  return `${heading}<ul aria-label="${name}">${items.join("")}</ul>`;
}

/** @param {string} from @param {Group["pages"][number]} to */
function pageLink(from, { title, path }) {
  const current = path === from ? ' aria-current="page"' : "";
  return `<a href="${linkFrom(from, published(path))}"${current}>${title}</a>`;
}

/** @param {Section} section */
function outlineItem({ id, depth, titleHtml }) {
  return depth > 3 ? "" : `<li class="depth-${depth}"><a href="#${id}">${titleHtml}</a></li>`;
}

/** A heading links to itself, so that a reader can copy its address. @param {Section} section */
function sectionHtml({ id, depth, titleHtml, html }) {
  return `<h${depth} id="${id}"><a href="#${id}">${titleHtml}</a></h${depth}>${html}`;
}
