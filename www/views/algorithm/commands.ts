/** What the card's links do to the run. */

import type { Parts } from "../../app/app.ts";
import { ANY } from "../../app/explorer/choices.ts";
import { replayWithRules } from "../../app/run/run-again.ts";
import { t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";
import type { LineRow, MutantRow, UseRow } from "../../netsplit.js";
import { activeVersions } from "./follower.ts";

export type App = Parts<
  | "settings"
  | "wasm"
  | "run"
  | "caption"
  | "time"
  | "actions"
  | "presenter"
  | "look"
  | "runs"
  | "navigation"
  | "explorer"
  | "searchLesson"
>;

/** The longest time on screen that *Next use* plays. */
const LEAD_IN_MS = 1500;

/** Plays to the next event that a line decides. Resolves to false if none comes. */
export async function playToNextUse(app: App, line: LineRow) {
  const lab = app.run.need();
  const use = lab.nextUse(line.id);
  if (!use || use.at_us > app.run.embedLimits.to_us) return false;
  // A seek would pass a step that is due on the way.
  const hasOpenSteps = Boolean(app.run.scenario?.steps.length) && !lab.goal();
  if (!hasOpenSteps) await approach(app, use);
  if (lab === app.lab) app.time.playToEvent(use.n);
  return true;
}

async function approach({ run, time }: App, use: UseRow) {
  const { at_us, speed, by_event } = run.need().cursor();
  const from_us = Math.floor(use.at_us - LEAD_IN_MS * speed);
  if (by_event) await time.seekEvent(use.n);
  else if (from_us > at_us) await time.seekTime(from_us);
}

/** Repeats the run with this broken version of a line, instead of any other. */
export function breakLine(app: App, line: LineRow, mutant: string) {
  const { text = "" } = line.broken.find((version) => version.mutant === mutant) ?? {};
  return repeat(app, line, [...otherRules(app, line), mutant], t('The run is repeated with the line "{line}".', { line: text }));
}

export function restoreLine(app: App, line: LineRow) {
  return repeat(app, line, otherRules(app, line), t("The run is repeated with the right line."));
}

/** The ids of the run's broken rules that do not replace this line. */
function otherRules({ run }: App, line: LineRow) {
  const own = activeVersions(line).map(({ mutant }) => mutant);
  return (run.system?.broken ?? []).map(({ id }) => id).filter((id) => !own.includes(id));
}

async function repeat(app: App, line: LineRow, mutants: string[], said: string) {
  if (!(await replayWithRules(app, mutants, said))) return;
  const isHarmed = !app.run.playing && mutants.length > 0 && app.caption.violatedCount > 0;
  if (isHarmed) app.caption.tell("violation");
  else app.look.setPin({ line: line.id });
}

/** Opens the scenario in which a broken rule does harm, and performs its steps. */
export async function showHarm(app: App, { scenario }: MutantRow) {
  const opened = app.runs.nextOpen();
  app.look.openAlgorithm(false);
  app.navigation.visit(scenario);
  await opened;
  const { lab } = app;
  if (app.run.scenario?.id !== scenario) return;
  // The run first seeks to its opening position.
  do await new Promise(requestFrame);
  while (lab === app.lab && app.run.busy);
  if (lab === app.lab) app.presenter.playAllSteps();
}

export function searchForFailure({ run, explorer }: App) {
  const [first, second] = run.system?.broken ?? [];
  explorer.choose({ method: "guided", from: "start", goal: first?.checked && !second ? first.falls : ANY, varies: true });
  void explorer.start();
  explorer.reveal(true);
  document.getElementById("tab-properties")?.focus();
}
