/**
 * The browser's copy of what the platform has not confirmed. Nothing else stays, so a deleted attempt stays deleted, and the next
 * user of the computer finds no code.
 *
 * It is in two places. Only the database survives a new login. Only `localStorage` answers at once, which a closing page needs.
 */

import type { Database } from "./scorm-database.ts";
import { bestOf, checksum, newerOf, type Result, readRecord, type Work, writeRecord } from "./scorm-record.ts";

export type Places = {
  /** May throw, as a browser does that blocks it. */
  storage(): Pick<Storage, "getItem" | "setItem" | "removeItem">;
  database?: Database;
  /** Leads to the other open tabs. */
  channel?: Pick<BroadcastChannel, "postMessage" | "onmessage">;
};

export type Copy = { result: Result | null; work: Work | null };

const NO_RESULT: Result = { score: null, hasPassed: false, prediction: null };

export class LocalCopy {
  /** Whether `localStorage` has taken the last write. */
  lastsUntilLogout = false;
  /** Whether the database has taken the last write that has ended. */
  survivesLogin = false;
  readonly #key: string;
  /** What other tabs have earned. They delete their copy once the platform has it, and this tab must still not lower it. */
  #heard = "";

  constructor(
    private readonly places: Places,
    learner: string,
    activity: string,
  ) {
    // The key does not show the learner's id. With one checksum, two ids of a large university could collide.
    const reversed = [...learner].reverse().join("");
    this.#key = `netsplit.scorm.${checksum(learner)}.${checksum(reversed)} ${activity}`;
    if (!places.channel) return;
    places.channel.onmessage = ({ data }) => {
      if (data.key === this.#key) this.#heard = textOf(merged(data.text, this.#heard));
    };
  }

  read(): Copy {
    const stored = merged(this.#load(this.#key), this.places.database?.found.get(this.#key) ?? "");
    return merged(this.#heard, textOf(stored));
  }

  tellOtherTabs(copy: Copy) {
    this.places.channel?.postMessage({ key: this.#key, text: textOf(copy) });
  }

  /** Keeps what the platform has not received, and deletes the rest. */
  write(copy: Copy, received: Copy) {
    const missing = without(copy, received);
    this.lastsUntilLogout = this.#store(this.#key, textOf(missing));
    // A full storage may still have room for the result.
    if (!this.lastsUntilLogout) this.#store(this.#key, textOf({ ...missing, work: null }));
    void this.#updateDatabase(textOf(missing), received);
  }

  /**
   * A platform may confirm long work and then cut it, which shows only at the next visit. Until then the browser keeps it, scrambled
   * with a secret from the platform's record.
   * @param work null deletes it
   */
  keepSpare(work: Work | null, { secret }: Result) {
    const text = work && secret ? scrambled(textOf({ result: null, work }), secret) : "";
    this.#store(this.#spareKey, text);
    void this.places.database?.update(this.#spareKey, () => text);
  }

  /** Null in a new attempt, whose record lacks the secret. */
  spareWork({ secret }: Result): Work | null {
    const text = this.#load(this.#spareKey) || this.places.database?.found.get(this.#spareKey);
    return text && secret ? (readRecord(scrambled(text, secret)).works.at(-1) ?? null) : null;
  }

  get #spareKey() {
    return `${this.#key} spare`;
  }

  /** A tab from before the last login knows nothing of what later tabs have earned, so it must not overwrite that. */
  async #updateDatabase(text: string, received: Copy) {
    const { database } = this.places;
    if (database)
      this.survivesLogin = await database.update(this.#key, (stored) => textOf(without(merged(text, stored), received)));
  }

  #load(key: string) {
    try {
      return this.places.storage().getItem(key) ?? "";
    } catch {
      return "";
    }
  }

  /** An empty text deletes the key. */
  #store(key: string, text: string) {
    try {
      if (text === "") this.places.storage().removeItem(key);
      else this.places.storage().setItem(key, text);
      return true;
    } catch {
      return false;
    }
  }
}

/** The parts of a copy that add something to what the platform has received. */
function without({ result, work }: Copy, received: Copy): Copy {
  const gradeOf = ({ score, hasPassed, prediction }: Result) => JSON.stringify([score, hasPassed, prediction]);
  const known = received.result ?? NO_RESULT;
  const isResultNew = gradeOf(bestOf(known, result)) !== gradeOf(known);
  const isWorkNew = work?.text !== received.work?.text && newerOf(work, received.work) === work;
  return { result: isResultNew ? result : null, work: isWorkNew ? work : null };
}

/** Scrambling twice gives the text back. It hides work from a look into the storage, but it is no encryption. */
function scrambled(text: string, secret: string) {
  const maskAt = (place: number) => Number.parseInt(checksum(`${place} ${secret}`), 36) >>> 25;
  return [...text].map((letter, place) => String.fromCharCode(letter.charCodeAt(0) ^ maskAt(place))).join("");
}

/** Deletes the code and predictions that earlier releases stored for a learner beside the copy. */
export function forgetReader(reader: string) {
  try {
    for (const storage of [localStorage, sessionStorage])
      for (const key of Object.keys(storage)) if (key.startsWith(`netsplit.reader.${reader} `)) storage.removeItem(key);
  } catch {
    // A browser that blocks its storage has none of them.
  }
}

/** The best result and the newest work of two records. */
function merged(laterText: string, earlierText: string): Copy {
  const later = readRecord(laterText);
  const earlier = readRecord(earlierText);
  return {
    result: earlier.result ? bestOf(earlier.result, later.result) : later.result,
    work: newerOf(later.works.at(-1) ?? null, earlier.works.at(-1) ?? null),
  };
}

function textOf({ result, work }: Copy): string {
  if (!result && !work) return "";
  return writeRecord(result ?? NO_RESULT, work ? [work] : []);
}

/**
 * Tells the activities of one site apart, for which SCORM has no id.
 * @param path the package's. In Moodle, it has the activity's number and a revision, which a corrected package raises
 * @param assignment the id or title of its scenario
 */
export const activityOf = (path: string, assignment: string) =>
  `${path.replace(/(\/mod_scorm\/\w+)\/\d+\//, "$1/")} ${assignment}`;
