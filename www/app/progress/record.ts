/** Marks the open scenario as finished when the reader meets its goal, or solves it if it is a challenge. */

import type { Lab } from "../../netsplit.js";
import { isLink } from "../address/address.ts";
import type { Parts } from "../app.ts";
import { isEarned } from "../lesson/ending.ts";
import { idOfRun } from "./own-track.ts";
import { carryProgressOver, finish } from "./progress.ts";
import { isShownSolution } from "./shown-solution.ts";

type App = Parts<"wasm" | "run" | "address" | "explorer">;

export function recordProgress(app: App) {
  /** The serial numbers of the run that was seen last, and of the run that was recorded last. */
  let [seen, recorded] = [0, 0];
  /** A scenario whose link was finished on arrival. The runs that a fix or a switch derives from it do not count either. */
  let borrowed = "";
  const look = () => {
    const { lab, run } = app;
    if (!lab || run.failure || run.busy || run.isPreview || recorded === run.n) return;
    const id = idOfRun(app);
    const isMet = id !== "" && !isShownSolution(app) && !app.explorer.found && isAchieved(lab);
    if (seen !== run.n) {
      seen = run.n;
      if (run.provenance) borrowed = isMet ? id : "";
      else if (!isLink(app.address.opened)) borrowed = "";
    }
    if (!isMet || id === borrowed) return;
    recorded = run.n;
    finish(id);
  };
  app.on(["open"], () => carryProgressOver(app.wasm));
  app.on(["open", "moment"], look, { slow: true });
}

function isAchieved(lab: Lab) {
  const place = lab.walkthrough();
  if (place) return place.stop === lab.steps().length && !place.other_plan;
  const challenge = lab.challenge();
  return challenge ? challenge.status === "solved" : isEarned(lab);
}
