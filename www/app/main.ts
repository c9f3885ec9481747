/**
 * Entry point: defines the elements, loads the lab and opens the run in the URL. The page loads in steps:
 *
 * 1. `index.html` contains the styles, the question, the steps and the opening picture, which the lab drew into `www/opening/`.
 * 2. These modules load. From then on the catalog opens, and a pressed button acts as soon as the lab is ready.
 * 3. The wasm module of the address (`modules.ts`) compiles while it downloads, and opens the run. `download.ts` reports stalls.
 * 4. A second later the dialogs, tabs, diagrams, flags and playground (`on-demand.ts`) and the full module follow. An embed waits until it needs them.
 * 5. The service worker installs.
 *
 * After that the page loads only languages, the editor with its engine and, after a trap, a fresh instance. So an open tab survives a
 * new version.
 */

// First, because every other element asks the root for the App.
import "./root.ts";
import { followProgram } from "../code/load.ts";
import { followPlayground } from "../play/load.ts";
import { listenToDrops } from "../share/drops.ts";
import { offerSecondView } from "../stage/second-view.ts";
import { followLessons } from "../tabs/load.ts";
import { prepareLongRuns } from "../time/zoom.ts";
import { preparePrint } from "../ui/print.ts";
import { followWalkthrough } from "../walk/load.ts";
import type { App } from "./app.ts";
import { silenceStopped } from "./core.ts";
import { pressEarly } from "./early.ts";
import { listenToKeys } from "./keys.ts";
import { followWorker, keepOffline, onNewWorker } from "./offline.ts";
import { loadFlags, loadGlossary, loadParts, loadPlayground, loadWalkthrough } from "./on-demand.ts";
import { followPointer } from "./pointing.ts";
import { LabRoot } from "./root.ts";
import { followRun } from "./run-address.ts";
import { offerNewVersion } from "./version.ts";
import "../story/presented.ts";
import "../ui/header.ts";
import "../tabs/tabs.ts";
import "../story/story.ts";
import "../story/switches.ts";
import "../stage/views.ts";
import "../pair/titles.ts";
import "../stage/stage.ts";
import "../pair/results.ts";
import "../stage/action-bar.ts";
import "../stage/cut-bar.ts";
import "../explorer/strip.ts";
import "../story/caption.ts";
import "../stage/turn.ts";
import "../time/bar.ts";
import "../details/panel.ts";
import "../ui/failure.ts";

/** The time that the first lesson has to itself before the rest loads. */
const HEAD_START_MS = 1000;

silenceStopped();
const root = document.querySelector("netsplit-lab");
if (root instanceof LabRoot) {
  listenToKeys(root.app);
  followPointer(root.app.settings);
  listenToDrops(root.app);
  pressEarly(root.app);
  followRun(root.app);
  followLessons(root);
  followProgram(root);
  followPlayground(root);
  followWalkthrough(root);
  offerSecondView(root.app);
  prepareLongRuns(root.app);
  preparePrint(root.app);
  followVersion(root.app.start().then(() => loadRest(root.app)));
}

/** Loads what the opening did without, so that nothing waits later and the tab survives a new version. */
async function loadRest({ wasm }: App) {
  await new Promise((done) => setTimeout(done, HEAD_START_MS));
  // A failure is reported when the reader needs the file.
  await Promise.allSettled([loadParts(), loadFlags(), loadGlossary(), loadPlayground(), loadWalkthrough()]);
  if (!wasm.core) return;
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
