/** Turns the lab's error values into exceptions. */

import type { Result } from "../netsplit.js";

/** The value of a call. An error keeps the lab's message. */
export function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw Object.assign(new Error(result.error.message), result.error);
  return result.value;
}
