/** Names the bytes of a file that could not be read as text. */

import { t } from "./language.ts";

/** A sentence on the first replaced character, if there is one. */
export function unreadableIn(file: string, text: string): string[] {
  const line = text.split(/\r\n?|\n/).findIndex((each) => each.includes("\ufffd")) + 1;
  if (line === 0) return [];
  return [t("{file} has an unreadable character in line {line}. Save the file as UTF-8.", { file, line })];
}
