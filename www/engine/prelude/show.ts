/** `node.show`. */

import { currentLine, jsonOf, type Line, step } from "./step.ts";

const USAGE = "node.show needs a function that returns an object, as in node.show(() => ({ count })).";

let shown: { fields: () => unknown; line: Line } | null = null;
let previous = "";
/** The last shown log of Raft's kind, and the other fields as JSON. */
let known = { log: [] as unknown[], others: "" };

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
function hasSameLogAndFields(fields: unknown) {
  const isRaft = fields instanceof Object && "role" in fields && "commit" in fields;
  const log = isRaft && (fields as { log?: { term?: unknown }[] }).log;
  if (!Array.isArray(log) || typeof log[0]?.term !== "number") {
    known.others = "";
    return false;
  }
  const others = jsonOf({ ...(fields as object), log: 0 });
  const before = known.log;
  let rest = log.length;
  if (others === known.others && rest === before.length) while (rest > 0 && log[rest - 1] === before[rest - 1]) rest--;
  if (rest > 0) known = { log: log.slice(), others };
  return rest === 0;
}
