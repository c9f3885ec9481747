/** The global functions that QuickJS lacks, or that must be deterministic. `Date` gets its time from `../machine.ts`. */

import { extendJson } from "./json.ts";
import { addLog, step } from "./step.ts";
import { TIMER_FUNCTIONS } from "./timers.ts";

let [startUs, randomState] = [0, 0];

export function startGlobals(seed: number) {
  startUs = step.nowUs;
  randomState = seed;
}

export function defineGlobals() {
  Object.assign(globalThis, TIMER_FUNCTIONS, {
    console: { log: addLog, info: addLog, warn: addLog, error: addLog, debug: addLog, table: addLog, assert },
    performance: { now: () => (step.nowUs - startUs) / 1000 },
    queueMicrotask: (callback: () => void) => void Promise.resolve().then(callback),
    structuredClone: (value: unknown) => clone(value),
  });
  Math.random = () => (randomWord() * 2 ** 21 + (randomWord() >>> 11)) / 2 ** 53;
  for (const name of ["WeakRef", "FinalizationRegistry"]) Reflect.deleteProperty(globalThis, name);
  extendJson();
}

function assert(condition: unknown, ...values: unknown[]) {
  if (!condition) addLog("Assertion failed", ...values);
}

/** 32 random bits: a counter, mixed with the constants of MurmurHash3. */
function randomWord() {
  let word = (randomState = (randomState + 0x9e3779b9) | 0);
  word = Math.imul(word ^ (word >>> 16), 0x85ebca6b);
  word = Math.imul(word ^ (word >>> 13), 0xc2b2ae35);
  return (word ^ (word >>> 16)) >>> 0;
}

/** A deep copy of data without cycles. */
function clone<T>(value: T): T;
function clone(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(clone);
  if (value instanceof Set) return new Set(clone([...value]));
  if (value instanceof Map) return new Map(clone([...value]));
  if (value instanceof Date) return new Date(value);
  return Object.fromEntries(clone(Object.entries(value)));
}
