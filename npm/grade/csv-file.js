// Saves the CSV. It replaces only an unchanged table of an earlier grading.

import { closeSync, existsSync, openSync, statSync, writeFileSync } from "node:fs";
import { isReplaceable, recordWritten } from "../written.js";
import { causeOf } from "./files.js";

/** Returns the file for the results, or throws. A file that cannot be written should not come to light after all the work. */
export function reserve(wanted) {
  const file = wanted ?? unusedName();
  if (!isReplaceable(file))
    throw new Error(`this would overwrite ${file}, which netsplit-grade did not write or someone has changed`);
  writing(file, () => closeSync(openSync(file, "a")));
  return file;
}

/**
 * Writes the table, and returns the name of its file. That is a new one if someone has edited the reserved file in the meantime,
 * or if incomplete results would replace earlier ones.
 */
export function save(reserved, table, { isComplete }) {
  const mayReplace = isComplete ? isReplaceable(reserved) : !statSync(reserved, { throwIfNoEntry: false })?.size;
  const file = mayReplace ? reserved : unusedName();
  writing(file, () => writeFileSync(file, table));
  recordWritten(file);
  return file;
}

function unusedName() {
  for (let n = 1; ; n++) {
    const name = n === 1 ? "grades.csv" : `grades-${n}.csv`;
    if (!existsSync(name)) return name;
  }
}

function writing(file, write) {
  try {
    return write();
  } catch (error) {
    throw new Error(`cannot write ${file}: ${causeOf(error)}`);
  }
}
