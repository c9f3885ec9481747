// Turns a file's bytes into text.

import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";

/**
 * Reads UTF-8, or UTF-16 with a byte order mark, with only line feeds between its lines. Other bytes are replaced, with a notice.
 * @param {Uint8Array} bytes
 * @param {string} name of the file, for the notice
 */
export function decoded(bytes, name) {
  const text = legacyHookDecode(bytes).replace(/\r\n?/g, "\n");
  const line = unreadableLine(text);
  if (line > 0) console.error(`${name}:${line}: notice: an unreadable character was replaced\n  hint: save the file as UTF-8`);
  return text;
}

/** The first line with a replaced character, or 0. @param {string} text */
export const unreadableLine = (text) => text.split("\n").findIndex((each) => each.includes("\ufffd")) + 1;
