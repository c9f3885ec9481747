// Where the repository's documents and their sections are in the site.
import { posix } from "node:path";

/** The page that lists all others. */
export const CONTENTS = "docs/README.md";
/** The tested pictures. The site gets only those that a page shows. */
export const PICTURES = "tests/course/golden/";
/** The README's animation. The site shows its first frame instead, which keeps the offline copies small and the manual still. */
export const ANIMATION = "docs/page.gif";
export const FIRST_FRAME = "docs/page.png";

/** @param {string} path of a document in the repository, with or without a fragment @returns {string} its path in the site */
export function published(path) {
  const name = path
    .replace(CONTENTS, "contents.md")
    .replace(/^docs\//, "")
    .replace(PICTURES, "pictures/")
    .toLowerCase();
  return `docs/${name.replace("readme.md", "index.md").replace(".md", ".html")}`;
}

/** @param {string} from a document in the repository @param {string} target a path in the site @returns {string} a relative link */
export function linkFrom(from, target) {
  return posix.relative(posix.dirname(published(from)), target);
}

/** @param {string} title of a section, as text @returns {string} its id, the same as on GitHub: lowercase, without punctuation */
export function anchor(title) {
  return title
    .toLowerCase()
    .replaceAll(/[^\w -]/g, "")
    .replaceAll(" ", "-");
}
