/** *Show a solution*. Its run earns no progress, and neither do the runs that a switch, an undo or a reload makes of it. */

import { t } from "../../base/language.ts";
import { isEmbed, Store } from "../../base/storage.ts";
import type { App } from "../app.ts";
import { restart } from "../run/run-again.ts";

/** The challenges whose solution was shown, and that have not started afresh since, by id. */
const shown = new Store("sessionStorage", "netsplit.solution.");
/** The serial numbers of their runs, which may be saved and opened again later. */
const runs = new Set<number>();

/** Any embed may be graded, because its host page gets the result. */
export const offersSolution = ({ run }: App) => Boolean(run.scenario?.id) && !isEmbed();

export function showSolution(app: App) {
  const plan = app.run.need().solutionPlan();
  if (!plan || !restart(app, plan, t("This is one solution."))) return;
  shown.set(app.run.scenario?.id ?? "", "1");
  app.time.playUntilStep(0);
}

export function isShownSolution({ run }: App) {
  const id = run.scenario?.id ?? "";
  if (shown.get(id) !== null) {
    const challenge = run.lab?.challenge();
    const isFresh = challenge?.changes === 0 && run.lab?.plan().interventions.length === 0;
    if (isFresh) shown.set(id, null);
    else runs.add(run.n);
  }
  return runs.has(run.n);
}
