/**
 * The browser's copy of a learner's record. It keeps what the platform has missed, and a pass for later attempts.
 *
 * It is in two places. Only the database survives a new login. Only `localStorage` answers at once, which a closing page needs.
 */

import type { Database } from "./scorm-database.ts";
import { bestOf, checksum, newerOf, type Result, readRecord, type Work, writeRecord } from "./scorm-record.ts";

export type Places = {
  /** May throw, as a browser does that blocks it. */
  storage(): Pick<Storage, "getItem" | "setItem">;
  database?: Database;
};

type Copy = { result: Result | null; work: Work | null };

export class LocalCopy {
  /** Whether `localStorage` has taken the last write. */
  lastsUntilLogout = false;
  /** Whether the database has taken the last write that has ended. */
  survivesLogin = false;
  readonly #key: string;

  constructor(
    private readonly places: Places,
    learner: string,
    activity: string,
  ) {
    // The key does not show the learner's id. With one checksum, two ids of a large university could collide.
    const reversed = [...learner].reverse().join("");
    this.#key = `netsplit.scorm.${checksum(learner)}.${checksum(reversed)} ${activity}`;
  }

  read(): Copy {
    return merged(this.#load(), this.places.database?.found.get(this.#key) ?? "");
  }

  write(result: Result, work: Work | null) {
    const text = textOf({ result, work });
    this.lastsUntilLogout = this.#store(text);
    // A full storage may still have room for the result.
    if (!this.lastsUntilLogout) this.#store(writeRecord(result, []));
    void this.#updateDatabase(text);
  }

  /** A tab from before the last login knows nothing of what later tabs have earned, so it must not overwrite that. */
  async #updateDatabase(text: string) {
    const { database } = this.places;
    if (database) this.survivesLogin = await database.update(this.#key, (stored) => textOf(merged(text, stored)));
  }

  #load() {
    try {
      return this.places.storage().getItem(this.#key) ?? "";
    } catch {
      return "";
    }
  }

  #store(text: string) {
    try {
      this.places.storage().setItem(this.#key, text);
      return true;
    } catch {
      return false;
    }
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
  if (!result) return "";
  return writeRecord(result, work ? [work] : []);
}

/**
 * Tells the activities of one site apart, for which SCORM has no id.
 * @param path the package's. In Moodle, it has the activity's number and a revision, which a corrected package raises
 * @param assignment the id or title of its scenario
 */
export const activityOf = (path: string, assignment: string) =>
  `${path.replace(/(\/mod_scorm\/\w+)\/\d+\//, "$1/")} ${assignment}`;
