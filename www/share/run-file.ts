/** Files of runs: what Save writes, and how much of it is read. */

import { h } from "../ui/dom.ts";

/**
 * Longest file of a run that is read, bytes: a plan of the 16 million characters that the lab takes, each of three bytes, is
 * shorter.
 */
export const SIZE_MAX = 64 << 20;
/** Plans up to so many characters are written for people, each thing in a line of its own; longer ones are not. */
const FOR_PEOPLE_MAX = 1 << 20;

/** Its file. */
export function runText(plan: object): string {
  const text = JSON.stringify(plan);
  return text.length > FOR_PEOPLE_MAX ? text : JSON.stringify(plan, null, 2);
}

/**
 * What its files are called, without an ending.
 * @param name of a scenario, or nothing
 */
export const fileName = (name: string): string => (name || "run").replaceAll("/", "-");

export function save(name: string, type: string, content: BlobPart) {
  const href = URL.createObjectURL(new Blob([content], { type }));
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 10_000);
}
