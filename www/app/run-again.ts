/** Restarts the scenario with other settings or rules, and saves the previous run. */

import { t } from "../ui/language.ts";
import type { App } from "./app.ts";
import { inputOf } from "./runs.ts";

/**
 * Opens a changed plan, or the run that had it before.
 * @param said what is different now, as a sentence
 */
export function runAgain(app: App, plan: object, said: string) {
  const before = app.runs.saved.find((run) => run.input === inputOf(plan));
  if (before) return app.runs.backTo(before);
  const { scenario } = app.run;
  if (app.runs.openBeside(scenario?.id ? { scenario: scenario.id, plan } : { plan }))
    app.caption.say(`${said} ${t("Your previous run is saved.")}`);
}

/**
 * Turns a broken rule on or off, and saves the previous run.
 * @param input the rule's switch; it shows what is the case
 */
export function setMutant(app: App, id: string, input: HTMLInputElement) {
  run(app, id, input.checked);
  input.checked = app.run.system?.broken.some((mutant) => mutant.id === id) ?? false;
}

function run(app: App, id: string, on: boolean) {
  if (!app.lab) return;
  const plan = app.lab.plan() as { mutants: string[] };
  if (plan.mutants.includes(id) === on) return;
  const mutants = plan.mutants.filter((each) => each !== id);
  if (on) mutants.push(id);
  const rule = app.lab.rules().mutants.find((mutant) => mutant.id === id)?.name ?? id;
  const said = on
    ? t('The scenario restarts with the broken rule "{rule}".', { rule })
    : t('The scenario restarts without the broken rule "{rule}".', { rule });
  runAgain(app, { ...plan, mutants }, said);
}
