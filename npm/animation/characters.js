// The characters of the command's typeface.

/** @type {(first: number, last: number) => string} */
const range = (first, last) => String.fromCodePoint(...Array.from({ length: last - first + 1 }, (_, n) => first + n));

/** Europe's Latin letters, and the signs that the lab writes. */
export const CHARACTERS = `${range(0x20, 0x7e)}${range(0xa0, 0x17f)}“”„‘’‚…–—−•′→←↑↓✓✗≠≤≥€`;
