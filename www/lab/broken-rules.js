// @ts-check
/** Restarts the scenario with a protocol rule broken or restored. */
import { t } from "./language.js";
import { runAgain } from "./run-again.js";

/**
 * Turns a broken rule on or off, and saves the previous run.
 *
 * @param {import("./app.js").App} app @param {string} id @param {HTMLInputElement} input the rule's switch; it shows what is the case
 */
export function setMutant(app, id, input) {
  run(app, id, input.checked);
  input.checked = app.system?.broken.some((mutant) => mutant.id === id) ?? false;
}

/** @param {import("./app.js").App} app @param {string} id @param {boolean} on */
function run(app, id, on) {
  if (!app.lab) return;
  const plan = /** @type {{ mutants: string[] }} */ (app.lab.plan());
  if (plan.mutants.includes(id) === on) return;
  const mutants = plan.mutants.filter((each) => each !== id);
  if (on) mutants.push(id);
  const rule = app.lab.rules().mutants.find((mutant) => mutant.id === id)?.name ?? id;
  const said = on ? t("The scenario restarts with the broken rule \"{rule}\".", { rule }) : t("The scenario restarts without the broken rule \"{rule}\".", { rule });
  runAgain(app, { ...plan, mutants }, said);
}
