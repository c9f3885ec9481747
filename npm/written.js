// Records the files that a command has written, so that it replaces none that someone has changed since.
// A folder's file `.netsplit` has a line for each, with its hash and its name. This module is published as it is.

import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";

const LIST = ".netsplit";

/** Whether a command has written this file, and someone has changed it since. @param {string} file */
export function wasChanged(file) {
  const recorded = linesBeside(file).find((line) => isAbout(line, file));
  return recorded !== undefined && recorded !== lineOf(file);
}

/** Whether writing this file would destroy nobody's work. @param {string} file */
export function isReplaceable(file) {
  return !hasContent(file) || linesBeside(file).includes(lineOf(file));
}

/** Records a file that was just written. A device, such as /dev/null, needs no record. @param {string} file */
export function recordWritten(file) {
  if (!hasContent(file)) return;
  const others = linesBeside(file).filter((line) => !isAbout(line, file));
  writeFileSync(join(dirname(file), LIST), `${[...others, lineOf(file)].join("\n")}\n`);
}

/** Git may have changed the line endings. @param {string} text */
export function hashOf(text) {
  return createHash("sha256").update(text.replaceAll("\r\n", "\n")).digest("base64");
}

/** @param {string} file */
function hasContent(file) {
  return existsSync(file) && statSync(file).isFile() && statSync(file).size > 0;
}

/** @param {string} file */
function lineOf(file) {
  return `${hashOf(readFileSync(file, "utf8"))} ${basename(file)}`;
}

/** @param {string} line @param {string} file */
function isAbout(line, file) {
  return line.slice(line.indexOf(" ") + 1) === basename(file);
}

/** @param {string} file */
function linesBeside(file) {
  const list = join(dirname(file), LIST);
  return existsSync(list) ? readFileSync(list, "utf8").split(/\r?\n/).filter(Boolean) : [];
}
