// Turns a file's bytes into text for the commands.

import { decode } from "../www/base/text.ts";

/** Its message names the place and the likely encoding, but not the file. */
export class NotText extends Error {}

/**
 * The text, with only line feeds between its lines.
 * @param {Uint8Array} bytes
 * @throws {NotText}
 */
export function decoded(bytes) {
  const text = decode(bytes);
  if (typeof text === "string") return text.replace(/\r\n?/g, "\n");
  const { line, column, encoding, likely } = text;
  throw new NotText(
    `It is not ${encoding} at line ${line}, column ${column}. It is probably ${likely} there. Save the whole file as UTF-8.`,
  );
}
