/** Ends the program at a forgotten `await`, which would otherwise fill the memory or go unnoticed. */

import { readOfPromise } from "../advice.ts";
import { fail } from "./effects.mts";

/** The calls of one function that count as an endless loop, if no message or timer comes between them. */
const CALLS_MAX = 100_000;

const calls = new Map<string, number>();

export const beginTurn = () => calls.clear();

export function guardAwaits() {
  for (const name of ["send", "call", "save", "sleep"]) countCalls(Reflect.get(globalThis, "node"), name);
  for (const name of ["setTimeout", "setInterval"]) countCalls(globalThis, name);
  // Node itself reads other fields of promises.
  Object.defineProperty(Promise.prototype, "type", {
    get: function type() {
      failAtCaller(new TypeError(readOfPromise("type")), type);
    },
    set(value) {
      Object.defineProperty(this, "type", { value, writable: true, enumerable: true });
    },
  });
}

function countCalls(owner: object, name: string) {
  const original = Reflect.get(owner, name);
  Reflect.set(owner, name, function counted(...args: unknown[]) {
    if (calls.size === 0) setImmediate(beginTurn).unref();
    const count = (calls.get(name) ?? 0) + 1;
    calls.set(name, count);
    if (count > CALLS_MAX)
      failAtCaller(new RangeError(`Is an await missing? The code repeats ${name} without waiting.`), counted);
    return original(...args);
  });
}

function failAtCaller(error: Error, callee: () => unknown) {
  Error.captureStackTrace(error, callee);
  fail(error);
}
