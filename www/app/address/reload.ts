/**
 * Saves in this tab's storage what a reload would lose: the cursor, and the tree of branches. The URL holds only one
 * branch, or just the scenario if the user has not acted.
 */

import type { Parts } from "../app.ts";
import { borrowedRun, restoreFirstRun, type StoredFirstRun } from "../lesson/first-run.ts";
import { currentBranchOf, joined, storedIds, type Tree } from "../run/branches.ts";
import type { BranchPlace, Kept } from "../run/run.ts";
import { isLink } from "./address.ts";
import { packedOf, textNow } from "./link.ts";

type App = Parts<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "address" | "runs" | "navigation" | "searchLesson"
>;

export type Left = {
  address: string;
  /** The run's link, if the browser has refused it as the address. */
  overdue?: string | null;
  event: number;
  at_us: number;
  playing: boolean;
  /** A reload turns any run with actions into a link. This tells whether it was one before. */
  hasSharedActions: boolean;
  branch: number;
  compared?: number | undefined;
  /** Number, name, link as text, and place. Earlier releases stored no places. */
  branches: [number, string, string | null, (BranchPlace | undefined)?][];
  /** A recording from a file. It has no plan if the storage is too small. */
  recording?: { file: string; plan: object | null };
  /** The lesson's first run, if the open run is another one. */
  firstRun?: StoredFirstRun | undefined;
};

const KEY = "netsplit.left";
const RUNS_KEY = "netsplit.left-runs";
const RUNS_MAX = 24;

/** The state that the open URL was given. */
let taken: Left | null = null;
/** Maps the reopened run's branches to those of `taken`. It is null until the run is back at its branch. */
let storedId: ((id: number) => number) | null = null;

const treeOf = ({ branches }: Left): Tree<string | null> =>
  new Map(branches.map(([id, name, link, place]) => [id, { name, link, place }]));

export const isReload = () => (performance.getEntriesByType("navigation") as PerformanceNavigationTiming[])[0]?.type === "reload";

/** Saves the state on page unload. */
export function keepForReload(app: App) {
  const { lab } = app;
  const { kept, recording, file } = app.run;
  try {
    sessionStorage.removeItem(KEY);
    if (!lab || !kept || app.runs.trace || !app.address.addressed) return;
    // A waiting run has not used the previous reload's state yet.
    if (app.run.awaitsRun) return sessionStorage.setItem(KEY, JSON.stringify(app.run.postponed.length > 0 ? taken : null));
    const left = snapshot(app, kept);
    // The stored tree outlives a reload that comes before it is restored.
    if (app.run.awaitsBranches && taken) {
      const { event, at_us } = app.run.busy ? taken : left;
      return sessionStorage.setItem(KEY, JSON.stringify({ ...taken, ...withNewBranches(taken, left), event, at_us }));
    }
    const store = (recording?: Left["recording"]) => sessionStorage.setItem(KEY, JSON.stringify({ ...left, recording }));
    if (!recording || file === null) return store();
    // The first entry stays if the second is too large.
    store({ file, plan: null });
    store({ file, plan: kept.plan });
  } catch {
    // Storage is unavailable or full. Only the URL survives.
  }
}

function snapshot(app: App, kept: Kept): Left {
  const lab = app.run.need();
  const { event, at_us, playing } = lab.cursor();
  return {
    address: location.hash,
    overdue: app.address.overdue,
    event,
    at_us,
    playing,
    hasSharedActions: app.run.hasSharedActions,
    branch: kept.branch,
    compared: lab.compared()?.branch,
    branches: [...kept.branches].map(([id, { name, link, place }]) => [id, name, link && textNow(link), place]),
    firstRun: borrowedRun(app),
  };
}

/** The runs that this tab has left, oldest first, each with the mark of its history entries. */
const leftRuns = (): [string, Left][] => JSON.parse(sessionStorage.getItem(RUNS_KEY) ?? "[]");

/** Saves the open run, so that Back finds it with its branches even after a reload. */
export function keepForBack(app: App) {
  const { kept, n, awaitsRun, awaitsBranches } = app.run;
  if (!kept?.link || awaitsRun || awaitsBranches) return;
  const mark = `${performance.timeOrigin} ${n}`;
  const left = { ...snapshot(app, kept), address: textNow(kept.link), overdue: null, compared: undefined };
  try {
    const others = leftRuns().filter(([other]) => other !== mark);
    sessionStorage.setItem(RUNS_KEY, JSON.stringify([...others.slice(1 - RUNS_MAX), [mark, left]]));
  } catch {
    // Storage is unavailable or full. Only the entry's URL survives.
  }
}

/** The state in which the run of a history entry was left. */
export function leftAtEntry(state: { since?: number; run?: number } | null): Left | null {
  try {
    return leftRuns().find(([mark]) => mark === `${state?.since} ${state?.run}`)?.[1] ?? null;
  } catch {
    return null;
  }
}

/** The tree of `stored` with the actions and branches that the reader has added since the reload. */
function withNewBranches(stored: Left, open: Left): Partial<Left> {
  if (!storedId) return {};
  const tree = joined(treeOf(stored), treeOf(open), storedId);
  return {
    branch: storedId(open.branch),
    compared: open.compared === undefined ? undefined : storedId(open.compared),
    branches: [...tree].map(([id, { name, link, place }]) => [id, name, link, place]),
  };
}

/** Takes the state saved for this URL, if the page was reloaded, or else that of its history entry. */
export function leftAt(address: string, ofEntry: Left | null): Left | null {
  try {
    const text = sessionStorage.getItem(KEY);
    sessionStorage.removeItem(KEY);
    const left = text && isReload() ? JSON.parse(text) : null;
    // A reload ignores URL changes made during unload, so it sees the previous link.
    const isOfReload = left && (left.address === address || (isLink(left.address) && isLink(address)));
    taken = ofEntry ?? (isOfReload ? left : null);
    storedId = null;
    if (taken?.firstRun) restoreFirstRun(taken.firstRun);
    return taken;
  } catch {
    return null;
  }
}

/** Restores the cursor and the tree of branches. */
export async function restoreLeftBranches(app: App, left: Left) {
  const [{ event, at_us, branch, compared }, branches] = [left, treeOf(left)];
  // The reader may add a branch while the rest loads.
  const ids = storedIds(app.run.need(), { branch, compared, branches });
  storedId = ids;
  const read: Kept["branches"] = new Map();
  for (const [id, { name, link: text, place }] of branches) {
    const packed = text === null ? null : await packedOf(text);
    read.set(id, { name, link: packed?.ok ? packed.value : null, place });
  }
  const isUndisturbed = await replayLaterActions(app, at_us, branches.get(branch)?.place);
  const cursor = app.lab?.cursor();
  if (isUndisturbed && cursor && (cursor.event !== event || cursor.at_us < at_us)) await app.time.seekEvent(event, at_us);
  await app.runs.restoreBranches({ branch, compared, branches: read, storedId: ids });
}

/**
 * Plays to the branch's stored end if it has actions after the cursor, because only played actions have flags.
 * @returns false if the reader has taken over meanwhile
 */
async function replayLaterActions({ lab }: App, at_us: number, place: BranchPlace | undefined) {
  const last = lab && currentBranchOf(lab)?.interventions.at(-1);
  if (!lab || !place || !last || last.at_us < at_us || place.events <= lab.cursor().events) return true;
  const reached = await lab.seekEvent(place.events);
  if (!reached.ok || lab.cursor().at_us >= place.end_us) return reached.ok;
  return (await lab.seekTime(place.end_us)).ok;
}
