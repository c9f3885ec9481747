/**
 * Finds rejected promises that no code handles, and promises that code mistakes for their results. `../script.ts` passes those of
 * async functions to {@link watch}.
 */

import type { Hints } from "../limits.ts";

const HANDLED = Symbol("handled");
type Watched<T = unknown> = Promise<T> & { [HANDLED]?: boolean };

/** The original `then`, whose result is not watched. */
export const { then } = Promise.prototype;

/** The rejections of this step. */
const rejections: { promise: Watched; reason: unknown }[] = [];

export function watch<T>(promise: Watched<T>): Promise<T> {
  then.call(promise, undefined, (reason) => rejections.push({ promise, reason }));
  promise[HANDLED] = false;
  return promise;
}

/** The script sets these before the code starts. */
watch.hints = { ownFields: [], runaways: [], quoted: {} } as Hints;

/** Calls `refuse` when code reads a field that a promise does not have, or iterates over a promise. */
export function guardFields(refuse: (field: string) => never) {
  const get = (base: object, key: string | symbol, promise: unknown) => {
    if (key === Symbol.iterator) refuse("Symbol.iterator");
    if (typeof key === "string" && !(key in base) && !watch.hints.ownFields.includes(key)) refuse(key);
    return Reflect.get(base, key, promise);
  };
  // Every `await` reads this key, which should not reach the proxy.
  Object.defineProperty(Promise.prototype, HANDLED, { writable: true });
  Object.setPrototypeOf(Promise.prototype, new Proxy({}, { get }));
}

/** Reports the reason of each rejection in this step that is still unhandled. */
export function reportUnhandled(report: (reason: unknown) => void) {
  if (rejections.length === 0) return;
  for (const { promise, reason } of rejections.splice(0)) if (!promise[HANDLED]) report(reason);
}

/** Watches the promises that built-in functions return. */
export function watchBuiltIns() {
  // Both `await` and `then` read a promise's constructor.
  Object.defineProperty(Promise.prototype, "constructor", {
    get(this: Watched) {
      if (this[HANDLED] === false) this[HANDLED] = true;
      return Promise;
    },
  });
  watchResults(Promise.prototype, "then");
  for (const name of ["all", "allSettled", "any", "race", "reject", "try"]) watchResults(Promise, name);
}

function watchResults(owner: object, name: string) {
  const original = Reflect.get(owner, name);
  Reflect.set(owner, name, function (this: unknown, ...args: unknown[]) {
    return watch(original.apply(this, args));
  });
}
