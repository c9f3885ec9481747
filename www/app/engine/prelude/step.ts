/** The effects of the current step, and their limits. */

import { CODE_FILE, type Halt, LIMITS, type Limit } from "../limits.ts";
import { textOf } from "./text.ts";

export type Line = number | undefined;

export const step = {
  /** The node's monotonic clock. */
  nowUs: 0,
  /** The line of the running handler, timer or call, for errors that have none of their own. */
  line: undefined as Line,
  /** The line of the handler, timer or call that the step's input started. */
  firstLine: undefined as Line,
  failure: null as Halt | null,
};

/** The elements of the answer's lists as JSON, each after a comma. */
let [sends, saves, logs] = ["", "", ""];
let [messages, logLines] = [0, 0];
/** Whether `halt` has been called, so that no limit replaces the failure. */
let isFinal = false;

const FRAME = `${CODE_FILE}:`;

/** The innermost line of the user's code on the stack. Any of the `preferred` lines comes before the others. */
export function currentLine(preferred?: number[]): Line {
  const stack = new Error().stack ?? "";
  let innermost = 0;
  for (let at = stack.indexOf(FRAME); at >= 0; at = stack.indexOf(FRAME, at)) {
    at += FRAME.length;
    const line = Number.parseInt(stack.slice(at, at + 7), 10);
    if (!preferred || preferred.includes(line)) return line || step.line;
    innermost ||= line;
  }
  return innermost || step.line;
}

/** The line and column of each call of the user's code in a stack trace, innermost first. */
const framesOf = (stack: unknown) =>
  String(stack)
    .split(FRAME)
    .slice(1)
    .map((frame) => frame.split(/\D/, 2).map(Number));

/** The place at which an error was made. */
export function placeOf(error: Error) {
  const frames = framesOf(error.stack);
  return { line: frames[0]?.[0] || step.line, column: frames[0]?.[1], lines: frames.map(([line = 0]) => line) };
}

/** Halts the node at the end of this step. The first failure counts. */
export function fail(error: unknown, kind: Halt["kind"] = "thrown") {
  if (step.failure) return;
  // Reading the error can run code that throws again.
  step.failure = { kind, message: "Error", line: step.line };
  const isError = error instanceof Error;
  const message = textOf(isError ? [error] : ["Uncaught", error]);
  step.failure = { kind, message, ...(isError ? placeOf(error) : { line: step.line }) };
  if (/^(Internal|Syntax)Error: stack overflow$/.test(message) && kind === "thrown") blame("stack");
  if (/^InternalError: (out of memory|string too long)/.test(message)) blame("memory");
}

/** Makes a limit the reason for halting, at the place of the error that it caused. */
export function blame(kind: Limit) {
  if (isFinal || (step.failure && step.failure.kind !== "thrown")) return;
  const { line, lines } = step.failure ?? placeOf(new Error());
  step.failure = { kind, line, lines };
}

/** Throws the error, and halts the node even if the code catches it. */
export function halt(error: Error, failure: Halt): never {
  // The code has gone on, and only the host's interrupt can stop it.
  while (isFinal);
  isFinal = true;
  const place = placeOf(error);
  step.failure ??= { ...place, ...failure, line: failure.line ?? place.line };
  throw error;
}

/** Halts the node for too many effects in one step. */
export const flood = (kind: Limit, line?: Line) => halt(new RangeError(`limit exceeded: ${kind}`), { kind, line, isFlood: true });

/** A value that leaves the node, as JSON. */
export function jsonOf(value: unknown, line?: Line) {
  const json = JSON.stringify(value) ?? "null";
  if (json.length > LIMITS.valueLength) halt(new RangeError("limit exceeded: size"), { kind: "size", line });
  if (json.length + sends.length + saves.length > LIMITS.stepLength) flood("size", line);
  return json;
}

export function addSend(dest: string, body: object, line: Line) {
  if (++messages > LIMITS.messages) flood("messages", line);
  const json = jsonOf(body, line);
  sends += `,{"dest":"${dest}","body":${json}${line ? `,"line":${line}` : ""}}`;
}

export function addSave(value: unknown) {
  if (++messages > LIMITS.messages) flood("messages");
  const json = jsonOf(value);
  saves += `,${json}`;
}

export function addLog(...values: unknown[]) {
  if (++logLines > LIMITS.logLines) flood("log");
  const json = JSON.stringify({ text: textOf(values), line: currentLine() });
  logs += `,${json}`;
}

/** The step's answer. `shown` is JSON, or empty if nothing changed. */
export function takeAnswer(shown: string, wakeUs: number | undefined) {
  let fields = logs && `,"log":[${logs.slice(1)}]`;
  if (step.failure) return `{"error":${JSON.stringify(step.failure)}${fields}}`;
  if (sends) fields += `,"send":[${sends.slice(1)}]`;
  if (saves) fields += `,"save":[${saves.slice(1)}]`;
  if (shown) fields += `,"show":${shown}${step.firstLine ? `,"line":${step.firstLine}` : ""}`;
  if (wakeUs !== undefined) fields += `,"wake_us":${wakeUs}`;
  sends = saves = logs = "";
  messages = logLines = 0;
  return `{${fields.slice(1)}}`;
}
