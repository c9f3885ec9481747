/** `node.show`. */

import { currentLine, jsonOf, type Line, step } from "./step.ts";

const USAGE = "node.show needs a function that returns an object, as in node.show(() => ({ count })).";

let shown: { fields: () => unknown; line: Line } | null = null;
let previous = "";

export function show(fields: () => unknown) {
  if (typeof fields !== "function") throw new TypeError(USAGE);
  shown = { fields, line: currentLine() };
}

/** The shown fields as JSON, or an empty text if they have not changed. */
export function changedFields() {
  if (!shown) return "";
  step.line = shown.line;
  const json = jsonOf(shown.fields());
  if (json[0] !== "{") throw new TypeError(USAGE);
  return json === previous ? "" : (previous = json);
}
