/**
 * The prelude runs inside QuickJS, before the user's code. It turns the lab's inputs into calls of handlers, and their effects into
 * answers. It is no security boundary: code that tampers with it can only spoil its own answers.
 */

import { readOfPromise } from "../advice.ts";
import type { Limit } from "../limits.ts";
import { DiskError, settleSave } from "./disk.ts";
import { defineGlobals, startGlobals } from "./globals.ts";
import { type Message, receive } from "./messages.ts";
import { type Server, startNode } from "./node.ts";
import { guardFields, reportUnhandled, watch, watchBuiltIns } from "./promises.ts";
import { changedFields } from "./show.ts";
import { addLog, blame, fail, halt, step, takeAnswer } from "./step.ts";
import { nextWakeUs, runDueTimer } from "./timers.ts";

type Start = Server & { seed: number };
type Input = { now_us: number; start?: Start; message?: Message; wake?: true; persisted?: boolean };
/** The value of the script from `../script.ts`, or its syntax error. */
type Code = ((watcher: typeof watch) => Promise<void>) | Error;

let code: Code;
let isWaking = false;

defineGlobals();
watchBuiltIns();
guardFields((field) => {
  const error = new TypeError(readOfPromise(field));
  return halt(error, { kind: "thrown", message: String(error), field });
});

function load(compiled: Code) {
  code = compiled;
}

/** Begins a step. The host then runs the promise jobs, and passes any exception to `fail`. */
function begin(json: string) {
  const input: Input = JSON.parse(json);
  step.nowUs = Number(input.now_us);
  step.line = undefined;
  isWaking = input.wake === true;
  if (input.message) receive(input.message);
  else if (isWaking) runDueTimer();
  else if (input.start) start(input.start);
  else settleSave(input.persisted === true);
  step.firstLine = step.line;
}

function start(server: Start) {
  if (typeof code !== "function") return fail(code, "syntax");
  startGlobals(server.seed);
  startNode(server, code.bind(undefined, watch));
}

const uncaught = (reason: unknown) => (reason instanceof DiskError ? addLog(reason) : fail(reason));

/** The step's answer. It is empty if another timer was due, whose promise jobs must run first. */
function finish(exceeded: Limit | "") {
  reportUnhandled(uncaught);
  if (exceeded) blame(exceeded);
  if (step.failure) return takeAnswer("", undefined);
  return isWaking && runDueTimer() ? "" : takeAnswer(changedFields(), nextWakeUs());
}

export default [load, begin, fail, finish];
