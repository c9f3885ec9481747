/** Reads the branch tree once per change and shares it, because each branch carries all its actions. */

import type { Branch, Lab } from "../netsplit.js";

/** Cached branches of each lab. */
const read: WeakMap<Lab, Branch[]> = new WeakMap();

export function branchesOf(lab: Lab) {
  const { branch } = lab.cursor();
  let branches = read.get(lab);
  if (!branches?.some(({ id, current }) => current && id === branch)) read.set(lab, (branches = lab.branches()));
  return branches;
}

/** Invalidates the cache. */
export const forgetBranches = (lab: Lab) => read.delete(lab);

export const currentBranchOf = (lab: Lab) => branchesOf(lab).find((branch) => branch.current);

/** A short name of a branch, the same wherever it is shown: A is the original. */
export const letterOf = (id: number): string =>
  (id < 26 ? "" : letterOf(Math.floor(id / 26) - 1)) + String.fromCharCode(65 + (id % 26));
