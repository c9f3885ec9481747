/** The way from a walkthrough into a playground at the same moment, and back. */

import type { Parts } from "../../app/app.ts";
import { replace } from "../../app/run/run-again.ts";
import { t } from "../../base/language.ts";

type App = Parts<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "walk" | "look" | "runs" | "navigation" | "searchLesson"
>;

export function mayTakeOver({ walk, run, wasm }: App) {
  const hasPlayground = wasm.course.playgrounds.some(({ system }) => system === run.scenario?.system);
  return hasPlayground && walk.mayBreak && run.limits.actions?.length !== 0;
}

/** Time waits for the reader's first action, because the moment at which they want it may last only milliseconds. */
export async function takeOver(app: App) {
  const plan = app.run.need().planFromStop();
  const { event, at_us, playing } = app.run.need().cursor();
  const hasActed = app.walk.place?.off_route;
  const { current } = app.caption;
  app.time.pause();
  if (!plan || !replace(app, plan, "")) return;
  const { lab } = app;
  resetPace(app);
  await app.time.seekEvent(event, at_us);
  if (lab !== app.lab) return;
  if (hasActed) app.caption.show(current);
  else app.caption.say(t("Add a fault or press Play, and the run goes on from here."));
  if (hasActed && playing) app.time.play();
}

/** Opens the walkthrough with its own plan, and saves the reader's run. A file's text travels in the plan. */
export function reopen(app: App) {
  const { run, runs, wasm } = app;
  const { lesson } = run.need().plan();
  const file = lesson === undefined ? null : wasm.tools?.readScenario("lesson", lesson);
  app.time.pause();
  app.look.openPanel(null);
  runs.openBeside(file?.ok && file.value.plan ? { plan: file.value.plan } : { scenario: run.scenario?.id ?? "" });
  resetPace(app);
}

function resetPace({ run, time }: App) {
  time.isPausedByReader = false;
  if (run.scenario) time.setSpeed(run.scenario.pace);
}
