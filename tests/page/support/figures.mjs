// Pages of an author's site with figures, and a copy of the lab with only some systems.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { siteOf } from "../../../npm/some-systems.js";
import { DIST, ROOT } from "./harness.mjs";

export const MAIN_SYSTEMS = ["raft", "lock", "clock", "router"];
export const EIGHT_SYSTEMS = [...MAIN_SYSTEMS, "store", "rpc", "region", "bus"];
export const LESSON = readFileSync(join(ROOT, "examples/mkdocs/docs/raft/two-crashes.toml"), "utf8");

/** The page that the manual shows. */
export const [, MANUALS_PAGE] = /```html\n(<!doctype[^`]*)```/.exec(readFileSync(join(ROOT, "docs/embedding.md"), "utf8"));

/** A page with the lab's script and this content. */
export const pageWith = (body) => `${MANUALS_PAGE.split("<p>")[0]}<title>Notes</title><link rel="icon" href="data:,">${body}`;

/**
 * Writes a site with these files, and with the lab's copy for some systems in `netsplit/`.
 * @param {Record<string, string>} files by path
 * @returns {{ folder: string, labBytes: number, remove(): void }}
 */
export function siteWith(files, systems = MAIN_SYSTEMS) {
  const folder = mkdtempSync(join(tmpdir(), "figures-"));
  const read = (path) => readFileSync(join(DIST, path));
  const copy = [...siteOf(systems.join(), Object.keys(JSON.parse(read("files.json"))), read)];
  for (const [path, content] of [...copy.map(([path, content]) => [`netsplit/${path}`, content]), ...Object.entries(files)]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  const labBytes = copy.reduce((sum, [, content]) => sum + content.length, 0);
  return { folder, labBytes, remove: () => rmSync(folder, { recursive: true }) };
}

/** Runs in the manual's page, in any browser: presses its button, and gives what happens until there is a new leader. */
export async function crashLeaderByButton() {
  const figure = document.querySelector("netsplit-figure");
  const button = document.querySelector("button");
  const until = (type, isMet) =>
    new Promise((met, failed) => {
      figure.addEventListener(type, ({ detail }) => isMet(detail) && met(detail));
      setTimeout(() => failed(new Error(`no ${type} was as expected`)), 120_000);
    });
  await until("netsplit-state", ({ playing }) => playing);
  let wasDisabled = false;
  new MutationObserver(() => (wasDisabled ||= button.disabled)).observe(button, { attributes: true });
  button.click();
  const { text } = await until("netsplit-event", ({ text }) => text.includes("becomes leader"));
  return { wasDisabled, hasNewLeader: !text.startsWith("S1 ") };
}
