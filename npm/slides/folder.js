// Writes a deck's files. It replaces or removes only the unchanged files of an earlier deck, and checks that first.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hashOf, recordWritten, wasChanged } from "../written.js";

/** The deck as data, with the hashes of the other files. */
const INDEX = "slides.json";

/** @param {string} folder @param {Map<string, string>} files @param {import("./main.js").WrittenDeck} deck */
export function writeFolder(folder, files, deck) {
  mkdirSync(folder, { recursive: true });
  const earlier = unchangedFiles(folder);
  const taken = readdirSync(folder).filter((name) => name === INDEX || files.has(name));
  const changed = taken.filter((name) => !earlier.includes(name));
  if (changed.length > 0) {
    const advice = `Move these out of ${folder}, or choose another folder:`;
    throw new Error(`nothing was written, because it would overwrite your files. ${advice}\n  ${changed.join("\n  ")}`);
  }

  for (const name of earlier) rmSync(join(folder, name));
  const hashes = {};
  for (const [name, text] of files) {
    writeFileSync(join(folder, name), text);
    hashes[name] = hashOf(text);
  }
  writeFileSync(join(folder, INDEX), `${JSON.stringify({ ...deck, hashes }, null, 2)}\n`);
  recordWritten(join(folder, INDEX));
}

/** @param {string} folder @returns {string[]} */
function unchangedFiles(folder) {
  const hashes = earlierHashes(folder);
  if (!hashes) return [];
  const unchanged = wasChanged(join(folder, INDEX)) ? [] : [INDEX];
  for (const name of readdirSync(folder)) {
    if (!Object.hasOwn(hashes, name)) continue;
    if (hashOf(readFileSync(join(folder, name), "utf8")) === hashes[name]) unchanged.push(name);
  }
  return unchanged;
}

/** @param {string} folder @returns {Record<string, string> | undefined} */
function earlierHashes(folder) {
  try {
    return JSON.parse(readFileSync(join(folder, INDEX), "utf8")).hashes;
  } catch {
    return undefined;
  }
}
