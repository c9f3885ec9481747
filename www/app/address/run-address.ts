/**
 * Once the user has acted, the run's link replaces the URL without a new history entry, so that Reload, Back, Forward and
 * copying the URL all keep the run. It is written after each action, periodically during playback, on pause, and when the
 * page is left or hidden. A run without user actions keeps its readable URL.
 */

import type { Parts } from "../app.ts";
import { branchesOf } from "../run/branches.ts";
import { BETWEEN } from "./address.ts";
import { linksOf, pairOf, same } from "./compared-branches.ts";
import { isAddressedFamousFailure } from "./famous-failure-address.ts";
import { textNow, textOf } from "./link.ts";
import { keepForBack, keepForReload } from "./reload.ts";

type App = Parts<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "address" | "runs" | "navigation" | "searchLesson"
>;

/** Idle time before the link is updated to the cursor. */
const REST_MS = 500;

export function followRun(app: App) {
  let timer = 0;
  const atRest = () => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      if (app.run.playing || app.run.busy || !isNamed(app)) return;
      app.run.keepPlan();
      void write(app);
    }, REST_MS);
  };
  app.on(["open", "branches"], () => void write(app));
  app.on(["open", "moment", "branches"], atRest, { slow: true });
  // Reuse the link from the periodic crash backup during playback.
  app.on(["moment"], () => void (app.run.playing && app.run.kept?.link !== written && write(app)), { slow: true });
  addEventListener("popstate", atRest);
  app.runs.onLeave = () => void (app.lab && !app.run.failure && isByHand(app) && keepForBack(app));
  // Leaving a page fires both events, in either order.
  const leave = () => {
    writeNow(app);
    keepForReload(app);
    app.runs.onLeave();
  };
  addEventListener("pagehide", leave);
  document.addEventListener("visibilitychange", () => (document.hidden ? leave() : atRest()));
  atRest();
}

/** The link that was written last. */
let written: Uint8Array | null = null;

async function write(app: App) {
  // While seeking to a link's position, the cursor is still at the start.
  if (app.run.busy || !isNamed(app)) return;
  const { n: run, comparing, kept } = app.run;
  // Null if the run no longer fits in a link.
  const link = (written = kept?.link ?? null);
  const pair = pairOf(app);
  const text = comparing ? await linksOf(app) : link && (await textOf(link));
  if (!text || link !== written || run !== app.run.n || comparing !== app.run.comparing || !isNamed(app)) return;
  if (text !== (app.address.overdue ?? location.hash) || (pair && !same(pair, history.state)))
    app.address.enterLink(text, pair ? { state: { ...history.state, ...pair } } : {});
}

/** Synchronous, because an unloading page does not wait for promises. */
function writeNow(app: App) {
  if (app.run.comparing || app.run.busy || !isNamed(app)) return;
  app.run.keepPlan();
  if (app.run.kept?.link) app.address.enterLink(textNow(app.run.kept.link));
}

/** Whether the URL belongs to this run and should hold its link. */
function isNamed(app: App) {
  const { lab } = app;
  const { failure, comparing, provenance } = app.run;
  const { trace } = app.runs;
  const { addressed } = app.address;
  if (!lab || failure || trace || !addressed || Boolean(comparing) !== location.hash.includes(BETWEEN)) return false;
  // Keep the link if its replay differed from the shared run, so that reopening it warns again.
  return !provenance?.text && isByHand(app);
}

/** Whether the readable URL is not enough to reproduce the run. */
function isByHand(app: App) {
  const [{ lab }, { hasNoAddress }] = [app, app.run];
  if (isAddressedFamousFailure(app)) return false;
  const branches = lab ? branchesOf(lab) : [];
  return hasNoAddress || branches.length > 1 || branches.some(({ interventions }) => interventions.length > 0);
}
