// @ts-check
/**
 * Once the user has acted, the run's link replaces the URL without a new history entry, so that Reload, Back, Forward and copying
 * the URL all keep the run. It is written after each action, periodically during playback, on pause, and when the page is left
 * or hidden. A run without user actions keeps its readable URL.
 *
 * @typedef {import("./app.js").App} App
 */
import { BETWEEN } from "./address.js";
import { branchesOf } from "./branches.js";
import { linksOf } from "./compare-address.js";
import { pairOf, same } from "./compare-pair.js";
import { textNow, textOf } from "./link.js";
import { keepForReload } from "./reload.js";

/** So long nothing has happened: then the link leads to where the run stands. */
const REST_MS = 500;

/** @param {App} app */
export function followRun(app) {
  let timer = 0;
  const atRest = () => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      if (app.playing || app.busy || !isNamed(app)) return;
      app.keepPlan();
      void write(app);
    }, REST_MS);
  };
  app.on(["open", "branches"], () => void write(app));
  app.on(["open", "moment", "branches"], atRest, { slow: true });
  // What is kept of a run that plays, for the case that the lab stops, is a link: it costs nothing more.
  app.on(["moment"], () => void (app.playing && app.kept?.link !== written && write(app)), { slow: true });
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

/** The link that was written last. @type {Uint8Array | null} */
let written = null;

/** @param {App} app */
async function write(app) {
  // On its way to where a link leads, it stands at its beginning.
  if (app.busy || !isNamed(app)) return;
  const { run, comparing, kept } = app;
  // A link that nobody could open any more is none.
  const link = (written = kept?.link ?? null);
  const pair = pairOf(app);
  const text = comparing ? await linksOf(app) : link && (await textOf(link));
  if (!text || link !== written || run !== app.run || comparing !== app.comparing || !isNamed(app)) return;
  if (text !== location.hash || (pair && !same(pair, history.state))) app.enterLink(text, pair ? { state: { ...history.state, ...pair } } : {});
}

/** At once: a page that is left waits for nothing. @param {App} app */
function writeNow(app) {
  if (app.comparing || app.busy || !isNamed(app)) return;
  app.keepPlan();
  if (app.kept?.link) app.enterLink(textNow(app.kept.link));
}

/** Whether the address is the run's own, and is to name it by a link. @param {App} app */
function isNamed(app) {
  const { lab, failure, trace, addressed, comparing, provenance } = app;
  if (!lab || failure || trace || !addressed || Boolean(comparing) !== location.hash.includes(BETWEEN)) return false;
  // The link of a run that is not the one that was sent stays: opened again, it says so again.
  return !provenance?.text && isByHand(app);
}

/** Whether the address in words would not lead back to it. @param {App} app */
function isByHand({ lab, hasNoAddress }) {
  const branches = lab ? branchesOf(lab) : [];
  return hasNoAddress || branches.length > 1 || branches.some(({ interventions }) => interventions.length > 0);
}
