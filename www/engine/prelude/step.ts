/** The effects of the current step, and their limits. */

import { CODE_FILE, type Failure, LIMITS, type Limit } from "../limits.ts";
import { textOf } from "./text.ts";

export type Line = number | undefined;

export const step = {
  /** The node's monotonic clock. */
  nowUs: 0,
  /** The line of the running handler, timer or call, for errors that have none of their own. */
  line: undefined as Line,
  failure: null as Failure | null,
};

/** The elements of the answer's lists as JSON, each after a comma. */
let [sends, saves, logs] = ["", "", ""];
let [messages, logLines] = [0, 0];

const FRAME = `${CODE_FILE}:`;

/** The innermost line of the user's code on the stack. */
export function currentLine(): Line {
  const stack = new Error().stack ?? "";
  const at = stack.indexOf(FRAME) + FRAME.length;
  return at < FRAME.length ? step.line : Number.parseInt(stack.slice(at, at + 7), 10) || step.line;
}

/** Halts the node at the end of this step. The first failure counts. */
export function fail(error: unknown, kind: Failure["kind"] = "thrown") {
  if (step.failure) return;
  // Reading the error can run code that throws again.
  step.failure = { kind, message: "Error", line: step.line };
  const isError = error instanceof Error;
  const message = textOf(isError ? [error] : ["Uncaught", error]);
  const [line, column] = (isError && String(error.stack).split(FRAME, 2)[1]?.split(/\D/, 2).map(Number)) || [];
  step.failure = { kind, message, line: line || step.line, column };
  if (/^(Internal|Syntax)Error: stack overflow$/.test(message) && kind === "thrown") blame("stack");
  if (/^InternalError: (out of memory|string too long)/.test(message)) blame("memory");
}

/** Makes a limit the reason for halting, at the line of the error that it caused. */
export function blame(kind: Limit) {
  if (step.failure && step.failure.kind !== "thrown") return;
  step.failure = { kind, line: step.failure?.line ?? step.line };
}

/** Halts the node, even if the code catches the error. */
export function exceed(kind: Limit, line = currentLine()): never {
  step.failure ??= { kind, line };
  throw new RangeError(`limit exceeded: ${kind}`);
}

/** A value that leaves the node, as JSON. */
export function jsonOf(value: unknown, line?: Line) {
  const json = JSON.stringify(value) ?? "null";
  if (json.length > LIMITS.valueLength || json.length + sends.length + saves.length > LIMITS.stepLength) exceed("size", line);
  return json;
}

export function addSend(dest: string, body: object, line: Line) {
  if (++messages > LIMITS.messages) exceed("messages", line);
  const json = jsonOf(body, line);
  sends += `,{"dest":"${dest}","body":${json}${line ? `,"line":${line}` : ""}}`;
}

export function addSave(value: unknown) {
  if (++messages > LIMITS.messages) exceed("messages");
  const json = jsonOf(value);
  saves += `,${json}`;
}

export function addLog(...values: unknown[]) {
  if (++logLines > LIMITS.logLines) exceed("log");
  const json = JSON.stringify({ text: textOf(values), line: currentLine() });
  logs += `,${json}`;
}

/** The step's answer. `shown` is JSON, or empty if nothing changed. */
export function takeAnswer(shown: string, wakeUs: number | undefined) {
  let fields = logs && `,"log":[${logs.slice(1)}]`;
  if (step.failure) return `{"error":${JSON.stringify(step.failure)}${fields}}`;
  if (sends) fields += `,"send":[${sends.slice(1)}]`;
  if (saves) fields += `,"save":[${saves.slice(1)}]`;
  if (shown) fields += `,"show":${shown}`;
  if (wakeUs !== undefined) fields += `,"wake_us":${wakeUs}`;
  sends = saves = logs = "";
  messages = logLines = 0;
  return `{${fields.slice(1)}}`;
}
