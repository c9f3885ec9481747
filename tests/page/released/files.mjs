/** The files in `tests/released/`. */
import { readFileSync } from "node:fs";

/** @param {string} path */
export const released = (path) => readFileSync(new URL(`../../released/${path}`, import.meta.url), "utf8");

/**
 * The lines of a file, without comments.
 * @param {string} path
 */
export function linesOf(path) {
  const lines = released(path).split("\n");
  return lines.filter((line) => line !== "" && !line.startsWith("#"));
}

/**
 * The rows of a table, each as its words.
 * @param {string} path
 */
export const rowsOf = (path) => linesOf(path).map((line) => line.split(" "));
