// Publishes the README and the other documents as HTML pages in the site's docs/ folder.
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { contentsOf } from "./contents.mjs";
import { page } from "./layout.mjs";
import { render } from "./markdown.mjs";
import { movedNotice, readRedirects, successorsOf } from "./moved.mjs";
import { pageEntries } from "./page-entries.mjs";
import { ANIMATION, CONTENTS, published } from "./paths.mjs";
import { sectionsOf } from "./sections.mjs";

/** @param {string} root the repository @param {string} site the folder that is published */
export function writeManual(root, site) {
  const read = (/** @type {string} */ path) => readFileSync(join(root, path));
  const contents = contentsOf(String(read(CONTENTS)));
  const scenarios = scenarioIds(root);
  const documents = documentsOf(root);
  const successors = successorsOf(documents);
  const allRedirects = readRedirects();
  const searchable = [];
  for (const path of documents) {
    if (!path.endsWith(".md")) {
      publish(site, path, read(path));
      continue;
    }
    const { html, pictures } = render(path, String(read(path)), scenarios);
    const sections = sectionsOf(html);
    const redirects = allRedirects.filter((redirect) => redirect.page === path);
    publish(site, path, page(path, sections, contents, { successor: successors.get(path), redirects }));
    for (const picture of pictures) publish(site, picture, read(picture));
    if (path !== CONTENTS) searchable.push(...pageEntries(path, sections, contents));
  }
  for (const [path, successor] of successors) {
    if (documents.includes(path)) continue;
    const { html } = render(path, movedNotice(path, successor), scenarios);
    const redirects = allRedirects.filter((redirect) => redirect.page === path);
    publish(site, path, page(path, sectionsOf(html), contents, { successor, redirects, isWhole: true }));
  }
  publish(site, "docs/search.json", JSON.stringify(searchable));
}

/** @param {string} site @param {string} path in the repository @param {string | Buffer} content */
function publish(site, path, content) {
  const file = join(site, published(path));
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}

/** @param {string} root @returns {string[]} */
function documentsOf(root) {
  const inDocs = readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" })
    .map((name) => `docs/${name}`)
    .filter((path) => path !== ANIMATION && statSync(join(root, path)).isFile());
  return ["README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", ...inDocs.sort()];
}

/** A scenario's id is its system and the name of its file. @param {string} root @returns {Set<string>} */
function scenarioIds(root) {
  const ids = new Set();
  for (const path of readdirSync(join(root, "src/systems"), { recursive: true, encoding: "utf8" })) {
    if (/^\w+\/(lab\/play|scenarios\/.+)\.toml$/.test(path)) ids.add(path.replaceAll(/lab\/|scenarios\/|\.toml$/g, ""));
  }
  return ids;
}
