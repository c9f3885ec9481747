/** The format and size limit of saved runs. */

import { h } from "./dom.ts";

/** Maximum file size in bytes. Fits the largest recording, and the lab's limit of 16 million characters at three bytes each. */
export const SIZE_MAX = 64 << 20;
/** Plans up to this many characters are pretty-printed. */
const FOR_PEOPLE_MAX = 1 << 20;
/** The characters of a title that go into a file name. */
const NAME_MAX = 60;

/** Serializes a plan for saving. */
export function runText(plan: object): string {
  const text = JSON.stringify(plan);
  return text.length > FOR_PEOPLE_MAX ? text : JSON.stringify(plan, null, 2);
}

/**
 * The file name without extension.
 * @param name a scenario name, or empty
 */
export const fileName = (name: string): string => (name || "run").replaceAll("/", "-");

/** A file name without extension, from the words of any text. */
export function nameFromTitle(title: string) {
  const start = [...title].slice(0, NAME_MAX).join("");
  const words = start.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ["netsplit"];
  return words.join("-");
}

export function save(name: string, type: string, content: BlobPart) {
  const href = URL.createObjectURL(new Blob([content], { type }));
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 10_000);
}
