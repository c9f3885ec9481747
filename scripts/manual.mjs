// Publishes the README and the documents that it links to as HTML pages in the site's docs/ folder.
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { marked } from "marked";

/** @param {string} root the repository @param {string} site the folder that is published */
export function writeManual(root, site) {
  const folder = join(site, "docs");
  mkdirSync(folder, { recursive: true });
  const documents = readdirSync(join(root, "docs")).map((name) => `docs/${name}`);
  for (const path of ["README.md", "ARCHITECTURE.md", "CHANGELOG.md", ...documents]) {
    const [from, to] = [join(root, path), join(folder, published(path))];
    if (path.endsWith(".md")) writeFileSync(to, page(readFileSync(from, "utf8")));
    else copyFileSync(from, to);
  }
}

/** @param {string} path of a document, with or without a fragment @returns {string} its name in docs/ */
function published(path) {
  return basename(path).toLowerCase().replace("readme.md", "index.md").replace(".md", ".html");
}

/** @param {string} markdown @returns {string} */
function page(markdown) {
  const body = marked
    .parse(markdown, {
      async: false,
      walkTokens(token) {
        if ((token.type === "link" || token.type === "image") && !URL.canParse(token.href)) token.href = published(token.href);
      },
    })
    .replaceAll(/<h2>([\w -]+)</g, (_, title) => `<h2 id="${title.toLowerCase().replaceAll(" ", "-")}">${title}<`)
    // Horizontally scrolling blocks must be reachable by keyboard.
    .replaceAll(/<(pre|table)>/g, '<$1 tabindex="0">');
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8" />
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>${/<h1>(.*)<\/h1>/.exec(body)?.[1]} · Netsplit manual</title>
<link rel="icon" href="data:," />
<link rel="stylesheet" href="../styles/manual.css" />
<nav><a href="../index.html">Open the lab</a> <a href="index.html#manual">Manual</a></nav>
<main>
${body}</main>
</html>
`;
}
