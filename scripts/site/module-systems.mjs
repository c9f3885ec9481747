// Reads which systems a small module of src/browser/small-modules/ links.

import { readFileSync } from "node:fs";

/**
 * @param {string} name the module
 * @param {"PACKAGE" | "ENGLISH"} row whether it runs the systems, or only has their texts
 * @returns {string[]}
 */
export function systemsOf(name, row) {
  const source = readFileSync(new URL(`../../src/browser/small-modules/src/bin/${name}.rs`, import.meta.url), "utf8");
  return source.match(new RegExp(`(?<=netsplit_)\\w+(?=::rows::${row})`, "g")) ?? [];
}
