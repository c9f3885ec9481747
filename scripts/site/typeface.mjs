// The page's typeface: Inter, cut down to what the page's languages need. Any other letter comes from the system's font.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import subsetFont from "subset-font";

export const TYPEFACE_PACKAGE = "inter-ui";

/** @type {(first: number, length: number) => string} */
const range = (first, length) => String.fromCodePoint(...Array.from({ length }, (_, n) => first + n));

const ASCII = range(0x20, 95);
const OTHERS = "\u00a0äöüÄÖÜßãçéñµ±·×²“”„‘’…–−→←✓✗≠≤≥€";
/** Inter's own codes for them. Its other tabular forms stay out, because they would widen each hyphen and space of a sentence. */
const TABULAR_DIGITS = range(0xe071, 10);

/** @returns {Promise<Buffer>} one WOFF2 file with both of the page's weights */
export function typeface() {
  const source = createRequire(import.meta.url).resolve(`${TYPEFACE_PACKAGE}/variable/InterVariable.woff2`);
  return subsetFont(readFileSync(source), ASCII + OTHERS + TABULAR_DIGITS, {
    targetFormat: "woff2",
    keepFeatures: ["kern", "tnum"],
    noLayoutClosure: true,
    noHinting: true,
    variationAxes: { opsz: 14, wght: { min: 400, max: 600 } },
  });
}

/**
 * One weight as a TrueType file, for a program that reads no variable fonts.
 * @param {"Regular" | "Bold"} weight
 * @param {string} characters
 * @returns {Promise<Buffer>}
 */
export function staticTypeface(weight, characters) {
  const source = createRequire(import.meta.url).resolve(`${TYPEFACE_PACKAGE}/web/Inter-${weight}.woff2`);
  return subsetFont(readFileSync(source), characters, {
    targetFormat: "sfnt",
    keepFeatures: [],
    noLayoutClosure: true,
    noHinting: true,
  });
}
