/** The browser's copy of a learner's record. It keeps what the platform has missed, and a pass for later attempts. */

import { checksum, type Result, readRecord, type Work, writeRecord } from "./scorm-record.ts";

export class LocalCopy {
  /** False if the browser has refused the last write. */
  isStored = false;
  readonly #key: string;

  /** @param storage may throw, as a browser does that blocks it */
  constructor(
    private readonly storage: () => Pick<Storage, "getItem" | "setItem">,
    learner: string,
    activity: string,
  ) {
    // The key does not show the learner's id. With one checksum, two ids of a large university could collide.
    const reversed = [...learner].reverse().join("");
    this.#key = `netsplit.scorm.${checksum(learner)}.${checksum(reversed)} ${activity}`;
  }

  read() {
    try {
      return readRecord(this.storage().getItem(this.#key) ?? "");
    } catch {
      return readRecord("");
    }
  }

  write(result: Result, work: Work | null) {
    this.isStored = this.#store(writeRecord(result, work ? [work] : []));
    // A full storage may still have room for the result.
    if (!this.isStored) this.#store(writeRecord(result, []));
  }

  #store(text: string) {
    try {
      this.storage().setItem(this.#key, text);
      return true;
    } catch {
      return false;
    }
  }
}

/**
 * Tells the activities of one site apart, for which SCORM has no id.
 * @param path the package's. In Moodle, it has the activity's number and a revision, which a corrected package raises
 * @param assignment the id or title of its scenario
 */
export const activityOf = (path: string, assignment: string) =>
  `${path.replace(/(\/mod_scorm\/\w+)\/\d+\//, "$1/")} ${assignment}`;
