/** Reads the branch tree once per change and shares it. Only the current branch lists its actions. */

import type { Branch, Lab } from "../../netsplit.js";
import type { BranchPlace, Kept } from "./run.ts";

/** Cached branches of each lab. */
const read: WeakMap<Lab, Branch[]> = new WeakMap();

export function branchesOf(lab: Lab) {
  const { branch } = lab.cursor();
  let branches = read.get(lab);
  if (!branches?.some(({ id, current }) => current && id === branch)) read.set(lab, (branches = lab.branchTree()));
  return branches;
}

/** Invalidates the cache. */
export const forgetBranches = (lab: Lab) => read.delete(lab);

export const currentBranchOf = (lab: Lab) => branchesOf(lab).find((branch) => branch.current);

/** A short name of a branch, the same wherever it is shown: A is the original. */
export const letterOf = (id: number): string =>
  (id < 26 ? "" : letterOf(Math.floor(id / 26) - 1)) + String.fromCharCode(65 + (id % 26));

/** A stored tree, with the ids of its current and its compared branch. `storedId` is set once the run has reopened. */
export type StoredTree = {
  branches: Kept["branches"];
  branch: number;
  compared?: number | undefined;
  storedId?: (id: number) => number;
};

/** Maps the open Lab's branches to the stored ones. A branch that the reader adds later comes after all of those. */
export function storedIds(lab: Lab, { branches, branch, compared }: Omit<StoredTree, "branches"> & { branches: Tree<unknown> }) {
  const known = new Map([
    [lab.compared()?.branch, compared],
    [lab.cursor().branch, branch],
  ]);
  const unused = Math.max(...branches.keys()) + 1;
  return (id: number) => known.get(id) ?? unused + id;
}

/** Branches by id, with their links as bytes or as text. */
export type Tree<Link> = Map<number, { name: string; link: Link; place?: BranchPlace | undefined }>;

/** The stored branches with the open Lab's actions and new branches, oldest first. */
export function joined<Link>(stored: Tree<Link>, open: Tree<Link>, storedId: (id: number) => number): Tree<Link> {
  const all = new Map(stored);
  for (const [id, { name, link, place }] of open) {
    const own = place && { ...place, source: place.source === null ? null : storedId(place.source) };
    all.set(storedId(id), { name, place: own, ...stored.get(storedId(id)), link });
  }
  return new Map([...all].sort(([a], [b]) => a - b));
}
