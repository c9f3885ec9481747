// Publishes the README and the documents that it links to as HTML pages in the site's docs/ folder.
import { copyFileSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { posix } from "node:path";
import { marked } from "marked";

const { dirname, join, relative } = posix;

/** The tested pictures. The site gets only those that a page shows. */
const PICTURES = "tests/golden/";
/** The README's animation. The site shows its first frame instead, which keeps the offline copies small and the manual still. */
const [ANIMATION, FIRST_FRAME] = ["docs/page.gif", "docs/page.png"];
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
  const documents = readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" })
    .map((name) => `docs/${name}`)
    .filter((path) => path !== ANIMATION && statSync(join(root, path)).isFile());
  const paths = new Set(["README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", ...documents]);
  // The loop also visits the pictures that its pages add.
  for (const path of paths) {
    const [from, to] = [join(root, path), join(site, published(path))];
    mkdirSync(dirname(to), { recursive: true });
    if (path.endsWith(".md")) writeFileSync(to, page(path, readFileSync(from, "utf8"), paths));
    else copyFileSync(from, to);
  }
  for (const moved of MOVED) writeFileSync(join(site, published(moved.from)), page(moved.from, movedNotice(moved), paths));
}

/** @param {(typeof MOVED)[number]} moved @returns {string} the Markdown for the old address */
function movedNotice({ to, title, sections }) {
  const links = sections.map((name) => `- <a id="${anchor(name)}"></a>[${name}](${to}#${anchor(name)})`);
  return `# ${title}\n\nThis page has [moved](${to}).\n\n${links.join("\n")}`;
}

/** @param {string} path of a document in the repository, with or without a fragment @returns {string} its path in the site */
function published(path) {
  const name = path
    .replace(/^docs\//, "")
    .replace(PICTURES, "pictures/")
    .toLowerCase();
  return `docs/${name.replace("readme.md", "index.md").replace(".md", ".html")}`;
}

/** @param {string} title of a section, as HTML @returns {string} its id, the same as on GitHub: lowercase, without punctuation */
function anchor(title) {
  return title
    .toLowerCase()
    .replaceAll(/&#?\w+;|[^\w -]/g, "")
    .replaceAll(" ", "-");
}

/**
 * @param {string} path of the document in the repository @param {string} markdown
 * @param {Set<string>} paths the files to publish, which gain the page's pictures
 * @returns {string} the HTML
 */
function page(path, markdown, paths) {
  /** @param {string} target a path in the site @returns {string} the link to it from this page */
  const linkTo = (target) => relative(dirname(published(path)), target);
  const body = marked
    .parse(markdown, {
      async: false,
      walkTokens(token) {
        if (token.type !== "link" && token.type !== "image") return;
        if (URL.canParse(token.href) || token.href.startsWith("#")) return;
        const target = join(dirname(path), token.href).replace(ANIMATION, FIRST_FRAME);
        if (target.startsWith(PICTURES)) paths.add(target);
        token.href = linkTo(published(target));
      },
    })
    .replaceAll(/<(h[23])>([^<]+)<\/\1>/g, (_, tag, title) => `<${tag} id="${anchor(title)}">${title}</${tag}>`)
    // Horizontally scrolling blocks must be reachable by keyboard.
    .replaceAll(/<(pre|table)>/g, '<$1 tabindex="0">');
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8" />
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>${/<h1>(.*)<\/h1>/.exec(body)?.[1]} · Netsplit manual</title>
<link rel="icon" href="data:," />
<link rel="stylesheet" href="${linkTo("styles/manual.css")}" />
<nav><a href="${linkTo("index.html")}">Open the lab</a> <a href="${linkTo("docs/index.html#manual")}">Manual</a></nav>
<main>
${body}</main>
</html>
`;
}
