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

/** The modules that have several systems and read lesson files, with those systems. The smaller one is first. */
export const SHARED = { main: systemsOf("main", "PACKAGE"), eight: systemsOf("eight", "PACKAGE") };
