/** `node.show`. */

import { currentLine, jsonOf, type Line, step } from "./step.ts";

type Fields = Record<string, unknown>;

const USAGE = "node.show needs a function that returns an object, as in node.show(() => ({ count })).";

let shown: { fields: () => unknown; line: Line } | null = null;
let previous = "";
/** The last shown log of Raft's kind, and the marks of the other fields. */
let knownLog: unknown[] = [];
let knownMarks: unknown[] = [];

export function show(fields: () => unknown) {
  if (typeof fields !== "function") throw new TypeError(USAGE);
  shown = { fields, line: currentLine() };
}

/** The shown fields as JSON, or an empty text if they have not changed. */
export function changedFields() {
  if (!shown) return "";
  step.line = shown.line;
  const fields = shown.fields();
  const json = hasSameLogAndFields(fields) ? previous : jsonOf(fields);
  if (json[0] !== "{") throw new TypeError(USAGE);
  return json === previous ? "" : (previous = json);
}

/**
 * Most steps of Raft change nothing, and its log is long. So its entries are compared by identity, and a change inside an entry
 * appears only with the next other change.
 */
function hasSameLogAndFields(shown: unknown) {
  const fields = shown as Fields | undefined;
  const isRaft = fields instanceof Object && "role" in fields && "commit" in fields && !("toJSON" in fields);
  const log = isRaft && fields.log;
  if (!isRaft || !Array.isArray(log) || (log.length > 0 && typeof log[0]?.term !== "number")) {
    knownMarks = [];
    return false;
  }
  const marks = marksOf(fields);
  if (areSame(marks, knownMarks) && areSame(log, knownLog)) return true;
  knownLog = log.slice();
  knownMarks = marks;
  return false;
}

/** The name and the value of each field but the log. Only objects become JSON, which is slow. */
function marksOf(fields: Fields) {
  const marks: unknown[] = [];
  for (const name in fields) {
    if (name === "log") continue;
    const value = fields[name];
    marks.push(name, typeof value === "object" && value !== null ? jsonOf(value) : value);
  }
  return marks;
}

function areSame(one: unknown[], other: unknown[]) {
  if (one.length !== other.length) return false;
  for (let n = one.length - 1; n >= 0; n--) if (one[n] !== other[n]) return false;
  return true;
}
