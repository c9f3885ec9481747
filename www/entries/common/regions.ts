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
import "../../views/actions/cut-bar.ts";
import "../../panels/explorer/strip.ts";
import "../../views/caption/caption.ts";
import "../../views/stage/turn.ts";
import "../../views/time-bar/bar.ts";
import "../../panels/details/panel.ts";
import "./failure.ts";

export function connectRegions(root: LabRoot) {
  // Canvases are painted again, and rows are fitted again.
  void loadTypeface(fetchFile).then((isLoaded) => isLoaded && root.app.changed("settings"));
  listenToKeys(root.app);
  followComparisons(root.app);
  followProgram(root);
  followPlayground(root);
  followWalkthrough(root);
  prepareLongRuns(root.app);
  preparePrint(root.app);
}
