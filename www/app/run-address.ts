/**
 * Once the user has acted, the run's link replaces the URL without a new history entry, so that Reload, Back, Forward and
 * copying the URL all keep the run. It is written after each action, periodically during playback, on pause, and when the
 * page is left or hidden. A run without user actions keeps its readable URL.
 */

import { linksOf, pairOf, same } from "../compare/pair.ts";
import { BETWEEN } from "./address.ts";
import type { App } from "./app.ts";
import { branchesOf } from "./branches.ts";
import { textNow, textOf } from "./link.ts";
import { keepForReload } from "./reload.ts";

/** So long nothing has happened: then the link leads to where the run stands. */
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
  // What is kept of a run that plays, for the case that the lab stops, is a link: it costs nothing more.
  app.on(["moment"], () => void (app.run.playing && app.run.kept?.link !== written && write(app)), { slow: true });
  addEventListener("popstate", atRest);
  // Leaving a page fires both events, in either order.
  const leave = () => {
    writeNow(app);
    keepForReload(app);
  };
  addEventListener("pagehide", leave);
  document.addEventListener("visibilitychange", () => (document.hidden ? leave() : atRest()));
  atRest();
}

/** The link that was written last. */
let written: Uint8Array | null = null;

async function write(app: App) {
  // On its way to where a link leads, it stands at its beginning.
  if (app.run.busy || !isNamed(app)) return;
  const { n: run, comparing, kept } = app.run;
  // A link that nobody could open any more is none.
  const link = (written = kept?.link ?? null);
  const pair = pairOf(app);
  const text = comparing ? await linksOf(app) : link && (await textOf(link));
  if (!text || link !== written || run !== app.run.n || comparing !== app.run.comparing || !isNamed(app)) return;
  if (text !== location.hash || (pair && !same(pair, history.state)))
    app.address.enterLink(text, pair ? { state: { ...history.state, ...pair } } : {});
}

/** At once: a page that is left waits for nothing. */
function writeNow(app: App) {
  if (app.run.comparing || app.run.busy || !isNamed(app)) return;
  app.run.keepPlan();
  if (app.run.kept?.link) app.address.enterLink(textNow(app.run.kept.link));
}

/** Whether the address is the run's own, and is to name it by a link. */
function isNamed(app: App) {
  const { lab } = app;
  const { failure, comparing, provenance } = app.run;
  const { trace } = app.runs;
  const { addressed } = app.address;
  if (!lab || failure || trace || !addressed || Boolean(comparing) !== location.hash.includes(BETWEEN)) return false;
  // The link of a run that is not the one that was sent stays: opened again, it says so again.
  return !provenance?.text && isByHand(app);
}

/** Whether the address in words would not lead back to it. */
function isByHand({ lab, run: { hasNoAddress } }: App) {
  const branches = lab ? branchesOf(lab) : [];
  return hasNoAddress || branches.length > 1 || branches.some(({ interventions }) => interventions.length > 0);
}
