/** A lesson shows few controls, so that its question stands out. The others are under More. */

import { t } from "../../base/language.ts";
import { isEmbed } from "../../base/storage.ts";
import { FIRST_LESSON } from "../address/address.ts";
import type { Parts } from "../app.ts";
import { currentEnding } from "./ending.ts";

type App = Parts<"run" | "look" | "explorer" | "searchLesson">;

/** The lessons that the reader has ended or changed since the page loaded, by id or title. */
const explored = new Set<string>();

/** Whether the open run has steps to follow. A page that is still loading counts. */
export const isLesson = ({ run: { scenario, program, traits }, searchLesson }: App) =>
  scenario === null || ((scenario.steps.length > 0 || searchLesson.isOn) && !program && !traits.isTask);

/** Whether the open lesson is still on the way to its first ending, with its own settings and rules. */
export function isQuiet(app: App) {
  const { lab, run, explorer } = app;
  if (!lab || !run.scenario || !isLesson(app)) return false;
  const key = run.scenario.id || run.scenario.title;
  if (explored.has(key)) return false;
  if (currentEnding(app) || explorer.found || lab.changes().length > 0 || lab.lessonParts()?.is_fix) explored.add(key);
  return !explored.has(key);
}

/** Whether the course's first lesson is open, before its ending. It has the fewest controls, as has a page that is still loading. */
export const isFirstLesson = (app: App) =>
  !app.run.scenario || (app.run.scenario.id === FIRST_LESSON && !isEmbed() && isQuiet(app));

/** Whether calling a rule broken would answer the lesson's prediction. */
export const isOutcomeOpen = (app: App) => app.look.hidesAnswers || (Boolean(app.run.scenario?.prediction) && isQuiet(app));

export const ruleNotice = (app: App, rule: string) =>
  isOutcomeOpen(app) ? t("Changed rule: {rule}.", { rule }) : t("Broken rule: {rule}.", { rule });
