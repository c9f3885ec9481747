/** *Show a solution*. Its run earns no progress, and neither does its address after a reload or in another tab. */

import { t } from "../../base/language.ts";
import { isEmbed, Store } from "../../base/storage.ts";
import type { Plan } from "../../netsplit.js";
import type { App } from "../app.ts";
import { restart } from "../run/run-again.ts";

/** The challenges whose solution the reader has asked for, by id. */
const asked = new Store("localStorage", "netsplit.solution.");
/** Whether a run is a shown solution, by its serial number. */
const runs = new Map<number, boolean>();

/** Any embed may be graded, because its host page gets the result. */
export const offersSolution = ({ run }: App) => Boolean(run.scenario?.id) && !isEmbed();

export function showSolution(app: App) {
  const plan = app.run.need().solutionPlan();
  if (!plan || !restart(app, plan, t("This is one solution."))) return;
  asked.set(app.run.scenario?.id ?? "", "1");
  runs.set(app.run.n, true);
  app.time.playUntilStep(0);
}

export function isShownSolution({ run }: App) {
  if (!run.provenance || runs.has(run.n)) return runs.get(run.n) ?? false;
  const solution = asked.get(run.scenario?.id ?? "") !== null && run.need().solutionPlan();
  const isSolution = solution ? attemptOf(solution) === attemptOf(run.need().plan()) : false;
  runs.set(run.n, isSolution);
  return isSolution;
}

/** The parts of a plan that a challenge's switches and actions change. */
const attemptOf = ({ settings, mutants, second, interventions }: Plan) =>
  JSON.stringify([settings, mutants, second, interventions]);
