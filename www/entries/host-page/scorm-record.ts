/**
 * A learner's result and work, and their text in `cmi.suspend_data` and in the browser's storage.
 *
 * Version 2 is `netsplit2.RESULT.WORK.WORK.end`, with up to two states of the work, the older one first. Each part is deflated JSON in
 * base64url, followed by `~` and its checksum. So the parts before a cut still open. Version 1 was the link of a run.
 */

import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate";
import type { Progress } from "../embed/assignment.ts";

export type Result = {
  /** The best score, from 0 to 100. */
  score: number | null;
  /** A platform with a mastery score also grants it below 100. */
  hasPassed: boolean;
  prediction: Progress["prediction"];
  /** The length at which the platform has cut this record. */
  room?: number;
  /** A random id for a learner whom the platform does not name. */
  alias?: string;
  /** A random text, without which the browser's spare copy of long work does not open. */
  secret?: string;
};

/** `text` comes from the embed. `savedMs` is the time of its last change, since 1970. */
export type Work = { text: string; savedMs: number };

export type LearnerRecord = { result: Result | null; works: Work[]; isDamaged: boolean };

const START = "netsplit2";
const END = "end";

export function writeRecord(result: Result, works: Work[]) {
  return [START, pack(result), ...works.map(pack), END].join(".");
}

/** Another text of the same length and meaning. */
export const respelled = (record: string) => record.replace(START, START.toUpperCase());

export function readRecord(text: string): LearnerRecord {
  if (text.startsWith("#v1.")) return { result: null, works: [{ text, savedMs: 0 }], isDamaged: false };
  const [start = "", first = "", ...rest] = text.split(".");
  if (start.toLowerCase() !== START) return { result: null, works: [], isDamaged: false };
  const result = unpack<Result>(first);
  const works = rest.flatMap((part) => unpack<Work>(part) ?? []);
  const isWhole = result !== null && rest.at(-1) === END && works.length === rest.length - 1;
  return { result, works, isDamaged: !isWhole };
}

/** The better grade of both. The prediction is that of `later`, unless a pass has already shown the answer. */
export function bestOf(earlier: Result, later: Result | null): Result {
  if (!later) return earlier;
  return {
    ...earlier,
    ...later,
    score: (later.score ?? -1) > (earlier.score ?? -1) ? later.score : earlier.score,
    hasPassed: earlier.hasPassed || later.hasPassed,
    prediction: earlier.hasPassed ? earlier.prediction : (later.prediction ?? earlier.prediction),
  };
}

/** The first, unless the second is newer. */
export const newerOf = (first: Work | null, second: Work | null) =>
  (second?.savedMs ?? -1) > (first?.savedMs ?? -1) ? second : first;

/** FNV-1a with 32 bits. The names under which learners' code is stored depend on it. */
export function checksum(text: string) {
  let hash = 0x811c9dc5;
  for (const letter of text) hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193) >>> 0;
  return hash.toString(36);
}

function pack(value: object) {
  const bytes = deflateSync(strToU8(JSON.stringify(value)), { level: 9 });
  const text = btoa(strFromU8(bytes, true)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return `${text}~${checksum(text)}`;
}

function unpack<T>(part: string): T | null {
  const [text = "", sum] = part.split("~");
  if (sum !== checksum(text)) return null;
  try {
    const bytes = strToU8(atob(text.replaceAll("-", "+").replaceAll("_", "/")), true);
    return JSON.parse(strFromU8(inflateSync(bytes)));
  } catch {
    return null;
  }
}
