/** The famous failure that the open run shows. */

import type { OpenRun } from "./run.ts";

/** Undefined also once the reader has changed its course. */
export function famousFailureOf({ lab, playground, failure }: OpenRun) {
  if (failure || !playground?.famous_failure || !lab?.famousFailurePhase()) return undefined;
  const [shown] = playground.famous_failure;
  return playground.famous_failures.find(({ id }) => id === shown);
}
