/** The elements and listeners that the lab and an embed share. */

// First, because every other element asks the root for the App.
import "../../app/elements/root.ts";
import type { LabRoot } from "../../app/elements/root.ts";
import { fetchFile } from "../../base/download/files.ts";
import { loadTypeface } from "../../base/typeface.ts";
import { followProgram } from "../../course/code-editor/load.ts";
import { followWalkthrough } from "../../course/walkthrough/load.ts";
import { followPlayground } from "../../panels/playground/load.ts";
import { preparePrint } from "../../share/print.ts";
import { viewParts } from "../../views/on-demand.ts";
import { prepareLongRuns } from "../../views/time-bar/zoom.ts";
import { followComparisons } from "../../views/two-branches/load.ts";
import { listenToKeys } from "./keys.ts";
import "../../course/story/presented.ts";
import "../../course/story/story.ts";
import "../../views/actions/lesson-switches.ts";
import "../../views/stage/views.ts";
import "../../views/two-runs/titles.ts";
import "../../views/stage/stage.ts";
import "../../views/two-runs/results.ts";
import "../../views/actions/action-bar.ts";
import "../../panels/explorer/strip.ts";
import "../../views/caption/caption.ts";
import "../../views/time-bar/bar.ts";
import "../../panels/details/panel.ts";
import "./failure.ts";

export function connectRegions(root: LabRoot) {
  connectStage(root);
  followProgram(root);
  followPlayground(root);
  followWalkthrough(root);
}

/** The part that a figure has too. */
export function connectStage(root: LabRoot) {
  followTypeface(root.app);
  followTraitors(root.app);
  listenToKeys(root.app);
  followComparisons(root.app);
  prepareLongRuns(root.app);
  preparePrint(root.app);
}

/** Asks for the typeface once the first run is drawn, so that it takes no bandwidth from the lab. */
function followTypeface(app: LabRoot["app"]) {
  const stop = app.on(["open", "moment", "caption"], async () => {
    if (document.documentElement.dataset.lab !== "ready") return;
    stop();
    await new Promise((done) => setTimeout(done));
    // Canvases are painted again, and rows are fitted again.
    if (await loadTypeface(fetchFile)) app.changed("settings");
  });
}

/** Loads the form of a traitor's turn as soon as a run has a traitor. */
function followTraitors(app: LabRoot["app"]) {
  app.on(["open", "branches", "turn"], () => {
    if (!app.run.failure && app.lab?.traitors().length) void viewParts.load();
  });
}
