/**
 * Entry point: defines the elements, loads the lab and opens the run in the URL. The page loads in steps:
 *
 * 1. `index.html` contains the styles, the playground's column and the opening picture, which the lab drew into `opening/`.
 * 2. These modules load. From then on the catalog opens, and a pressed button acts as soon as the lab is ready.
 * 3. The wasm module of the address (`modules.ts`) compiles while it downloads, and opens the run. `download.ts` reports stalls.
 * 4. A second later, `THE_REST` and the full module follow. An embed waits until it needs them.
 * 5. The service worker installs.
 *
 * After that the page loads only languages, the editor with its engine, the loader of program files and, after a trap, a fresh instance. So an open tab survives a
 * new version.
 */

import { followRun } from "../../app/address/run-address.ts";
import type { Parts } from "../../app/app.ts";
import { LabRoot } from "../../app/elements/root.ts";
import { searches } from "../../app/explorer/on-demand.ts";
import { branchRestorer } from "../../app/run/on-demand.ts";
import { silenceStopped } from "../../app/wasm/instance.ts";
import { followWorker, keepOffline, onNewWorker } from "../../app/wasm/offline.ts";
import { offerNewVersion } from "../../app/wasm/version.ts";
import { ONLY } from "../../base/published.ts";
import { tracked } from "../../base/settled.ts";
import { courseParts, glossaryLinks, walkthrough } from "../../course/on-demand.ts";
import { followLessons } from "../../course/system-tabs/load.ts";
import { panelParts, playground } from "../../panels/on-demand.ts";
import { shareParts, trials } from "../../share/on-demand.ts";
import { listenToDrops } from "../../share/open-file/drops.ts";
import { algorithm, diagrams, flags, viewParts } from "../../views/on-demand.ts";
import { offerSecondView } from "../../views/stage/second-view.ts";
import { dialogs } from "../common/on-demand.ts";
import { connectRegions } from "../common/regions.ts";
import { pressEarly } from "./early.ts";
import { followOpening } from "./opening.ts";
import { followPointer } from "./pointing.ts";
import "./header.ts";
import "../../course/system-tabs/tabs.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "walk" | "look" | "runs" | "start">;

/** The time that the first run has to itself before the rest loads. */
const HEAD_START_MS = 1000;

const THE_REST = [
  branchRestorer,
  searches,
  viewParts,
  algorithm,
  diagrams,
  flags,
  shareParts,
  panelParts,
  playground,
  courseParts,
  glossaryLinks,
  walkthrough,
  dialogs,
];

silenceStopped();
const root = document.querySelector("netsplit-lab");
if (root instanceof LabRoot) {
  followOpening(root.app);
  followPointer(root.app.settings);
  listenToDrops(root.app);
  pressEarly(root.app);
  followRun(root.app);
  followLessons(root);
  connectRegions(root);
  offerSecondView(root.app);
  followVersion(root.app.start().then(() => loadRest(root.app)));
}

/** Loads what the opening did without, so that nothing waits later and the tab survives a new version. */
async function loadRest(app: App) {
  const { wasm } = app;
  if (trials.get("trial")) void tracked(shareParts.use(({ offerWayBack }) => offerWayBack(app)));
  await new Promise((done) => setTimeout(done, HEAD_START_MS));
  // A failure is reported when the reader needs the file.
  await Promise.all(THE_REST.map((part) => part.load()));
  if (!wasm.instance || ONLY) return;
  addEventListener("online", () => wasm.download.hasFailed && wasm.download.retry());
  // Without the full module, the lesson's own is still worth storing.
  await Promise.race([wasm.prefetch().catch(() => {}), wasm.download.failure()]);
}

/** Looks for a new version once the lab has loaded, and whenever the user returns to the tab. */
function followVersion(started: Promise<unknown>) {
  followWorker();
  onNewWorker(offerNewVersion);
  void started.then(keepOffline);
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) return;
    void offerNewVersion();
    void started.then(keepOffline);
  });
}
