// Publishes the README and the documents that it links to as HTML pages in the site's docs/ folder.
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { marked } from "marked";
import { page } from "./layout.mjs";
import { render } from "./markdown.mjs";
import { pageEntries } from "./page-entries.mjs";
import { ANIMATION, anchor, published } from "./paths.mjs";
import { sectionsOf } from "./sections.mjs";

/** Pages that have moved. The old address links to each section of the new page, and `sections` are its published anchors. */
const MOVED = [
  {
    from: "docs/stores.md",
    to: "systems/store.md",
    title: "Replicated stores",
    sections: [
      "What CAP says",
      "Requests",
      "The CP store",
      "The AP store",
      "The Replicas view",
      "Latency without a fault",
      "More scenarios",
    ],
  },
];

/** @param {string} root the repository @param {string} site the folder that is published */
export function writeManual(root, site) {
  const read = (/** @type {string} */ path) => readFileSync(join(root, path));
  const contents = contentsOf(String(read("README.md")));
  const scenarios = scenarioIds(root);
  const searchable = [];
  for (const path of documentsOf(root)) {
    if (!path.endsWith(".md")) {
      publish(site, path, read(path));
      continue;
    }
    const { html, pictures } = render(path, String(read(path)), scenarios);
    const sections = sectionsOf(html);
    publish(site, path, page(path, sections, contents));
    for (const picture of pictures) publish(site, picture, read(picture));
    searchable.push(...pageEntries(path, sections, contents));
  }
  for (const moved of MOVED) {
    const { html } = render(moved.from, movedNotice(moved), scenarios);
    publish(site, moved.from, page(moved.from, sectionsOf(html), contents));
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

/** Each row of the README's table "Manual" is a group of the sidebar. @param {string} readme @returns {import("./layout.mjs").Group[]} */
function contentsOf(readme) {
  const [, manual = ""] = readme.split(/^## Manual$/m);
  const table = marked.lexer(manual).find(({ type }) => type === "table");
  if (!table) throw new Error('README.md needs a table of pages under "## Manual"');
  const groups = [];
  for (const [subject, list] of table.rows) {
    const links = list.tokens.filter(({ type }) => type === "link");
    groups.push({ name: subject.text, pages: links.map(({ text, href }) => ({ title: text, path: href })) });
  }
  return groups;
}

/** A scenario's id is its system and the name of its file. @param {string} root @returns {Set<string>} */
function scenarioIds(root) {
  const ids = new Set();
  for (const path of readdirSync(join(root, "src/systems"), { recursive: true, encoding: "utf8" })) {
    if (/^\w+\/(play|scenarios\/.+)\.toml$/.test(path)) ids.add(path.replaceAll(/scenarios\/|\.toml$/g, ""));
  }
  return ids;
}

/** @param {(typeof MOVED)[number]} moved @returns {string} the Markdown for the old address */
function movedNotice({ to, title, sections }) {
  const links = sections.map((name) => `- <a id="${anchor(name)}"></a>[${name}](${to}#${anchor(name)})`);
  return `# ${title}\n\nThis page has [moved](${to}).\n\n${links.join("\n")}`;
}
