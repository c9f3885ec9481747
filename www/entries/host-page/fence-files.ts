/** Finds the files that a code fence or a figure needs. Each error has a message for the page's author. */

import { type BadBytes, textIn } from "../../base/text.ts";
import { SCRIPT } from "./frame.ts";
import { t } from "./words.ts";

/** Some hosts answer with a page of their own for a missing file. */
const isFile = (response: Response) => response.ok && !response.headers.get("content-type")?.startsWith("text/html");

/** Whether a file is known to be missing. Another origin does not tell. */
export async function isMissing(url: URL) {
  if (url.origin !== location.origin) return false;
  const response = await fetch(url, { method: "HEAD" }).catch(() => null);
  return response !== null && (response.ok ? !isFile(response) : [403, 404].includes(response.status));
}

let embedAddress: Promise<URL> | null = null;

/** The address of the lab's `embed.html`, under a name that keeps its query. */
export function findEmbed() {
  return (embedAddress ??= lookForEmbed());
}

async function lookForEmbed() {
  const [isLabMissing, losesQuery] = await Promise.all([
    isMissing(new URL("lab/link.js", SCRIPT)),
    isRedirectedWithoutQuery(new URL("embed.html?figure=1", SCRIPT)),
  ]);
  // Some site generators move a script away from its folder.
  if (isLabMissing)
    throw new Error(
      t("There is no lab beside {script}. Load the script from the folder to which you copied the lab.", { script: SCRIPT }),
    );
  // Such a host, like `docusaurus serve`, wants the names of pages without their ending.
  return new URL(losesQuery ? "embed" : "embed.html", SCRIPT);
}

async function isRedirectedWithoutQuery(url: URL) {
  if (url.origin !== location.origin) return false;
  const response = await fetch(url, { method: "HEAD" }).catch(() => null);
  return Boolean(response?.redirected && new URL(response.url).search === "");
}

/** The text of the lesson file at a path, which starts at the Markdown file. */
export async function lessonAt(path: string): Promise<string> {
  const places = placesOf(path, location.href);
  const texts = new Set<string>();
  for (const place of places) {
    const response = await fetch(place, { cache: "no-cache" }).catch(() => null);
    if (!response || !isFile(response)) continue;
    const text = await textIn(await response.blob());
    if (typeof text !== "string") throw unreadable(path, text);
    texts.add(text);
    // A file in the page's own folder shows that the sources have that folder. A file above it shows nothing.
    if (place.startsWith(new URL(".", location.href).href)) break;
  }
  if (texts.size > 1) {
    const paths = places.map((place) => new URL(place).pathname).join(", ");
    throw new Error(t("This path fits two different files: {paths}. Rename one, or write the whole path.", { paths }));
  }
  const [text] = texts;
  if (text === undefined) throw new Error(t("The lesson file could not be loaded from {places}.", { places: places.join(", ") }));
  return text;
}

const unreadable = (file: string, bad: BadBytes) =>
  new Error(
    t("{file} is not {encoding} at line {line}, column {column}. It is probably {likely} there. Save the whole file as UTF-8.", {
      file,
      ...bad,
    }),
  );

/** The program file at a path, which starts at the Markdown file. */
export async function programAt(path: string): Promise<{ name: string; file: Blob }> {
  const places = placesOf(path, location.href);
  for (const place of places) {
    const response = await fetch(place, { cache: "no-cache" }).catch(() => null);
    const name = decodeURIComponent(new URL(place).pathname.replace(/.*\//, ""));
    if (response && isFile(response)) return { name, file: await response.blob() };
  }
  throw new Error(t("The program file could not be loaded from {places}.", { places: places.join(", ") }));
}

/** A page that ends in a slash was made either from `week/index.md` or from `week.md`, one folder up. */
function placesOf(path: string, page: string): string[] {
  const isFolder = /\/(index\.html)?$/.test(new URL(page).pathname);
  const bases = isFolder ? [page, new URL("..", page).href] : [page];
  return [...new Set(bases.map((base) => new URL(path, base).href))];
}
