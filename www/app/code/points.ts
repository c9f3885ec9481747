/** The points of a solution, for both a gradebook and `netsplit-grade`. */

import type { TestResult } from "../../netsplit.js";

export type Points = { points: number; outOf: number };

/** A test counts if all its runs pass. */
export function passedCount(tests: TestResult[]): number {
  return tests.filter(({ passed, seeds }) => passed === seeds).length;
}

/**
 * Only the gain over the starting code counts, so a test that the solution breaks cancels one that it repairs.
 * @param baseline the number of tests that the starting code passes
 */
export function pointsOf(tests: TestResult[], baseline: number): Points {
  // A full pass has all points, even if the starting code is one.
  const free = Math.min(baseline, tests.length - 1);
  return { points: Math.max(passedCount(tests) - free, 0), outOf: tests.length - free };
}
