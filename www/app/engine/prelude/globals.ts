/** The global functions that QuickJS lacks, or that must be deterministic. `Date` gets its time from `../machine.ts`. */

import { extendJson } from "./json.ts";
import { addLog, step } from "./step.ts";
import { TIMER_FUNCTIONS } from "./timers.ts";

let [startUs, randomSeed, randomState] = [0, 0, 0];

export function startGlobals(seed: number) {
  startUs = step.nowUs;
  randomSeed = randomState = seed;
}

export function defineGlobals() {
  Object.assign(globalThis, TIMER_FUNCTIONS, {
    console: { log: addLog, info: addLog, warn: addLog, error: addLog, debug: addLog, table: addLog, assert },
    crypto: { getRandomValues, randomUUID },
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

function getRandomValues(array: ArrayBufferView) {
  if (!ArrayBuffer.isView(array))
    throw new TypeError("crypto.getRandomValues needs a typed array, as in crypto.getRandomValues(new Uint8Array(16)).");
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  // All seeds lie on one cycle of the counter. With the seed mixed in, two nodes differ even where their parts of it overlap.
  for (let n = 0; n < bytes.length; n++) bytes[n] = (randomWord() ^ randomSeed) >>> (8 * (n % 4));
  return array;
}

/** A UUID of version 4. */
function randomUUID() {
  const bytes = getRandomValues(new Uint8Array(16)) as Uint8Array;
  bytes[6] = ((bytes[6] as number) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] as number) & 0x3f) | 0x80;
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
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
