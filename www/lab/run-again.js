// @ts-check
/** The same scenario again, from its start, with another plan. The run before is kept. */
import { inputOf } from "./app-runs.js";
import { t } from "./language.js";

/**
 * Opens a changed plan, or the run that had it before.
 *
 * @param {import("./app.js").App} app @param {object} plan @param {string} said what is different now, as a sentence
 */
export function runAgain(app, plan, said) {
  const before = app.runs.find((run) => run.input === inputOf(plan));
  if (before) return app.backTo(before);
  const { scenario } = app;
  if (app.openBeside(scenario?.id ? { scenario: scenario.id, plan } : { plan })) app.say(`${said} ${t("Your previous run is saved.")}`);
}
