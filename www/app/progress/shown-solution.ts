/** *Show a solution*. Its run earns no progress, and neither does any run that is made from it. */

import { t } from "../../base/language.ts";
import { isEmbed } from "../../base/storage.ts";
import type { Parts } from "../app.ts";
import { restart } from "../run/run-again.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

/** Any embed may be graded, because its host page gets the result. */
export const offersSolution = ({ run }: Parts<"run">) => Boolean(run.scenario?.id) && !isEmbed();

export function showSolution(app: App) {
  const plan = app.run.need().solutionPlan();
  if (plan && restart(app, plan, t("This is one solution."))) app.time.playUntilStep(0);
}

export const isShownSolution = ({ lab }: Parts) => lab?.origin()?.is_solution ?? false;
