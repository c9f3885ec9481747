/** The reader's run of each lesson as it is written. Other runs of the lesson borrow its setup, and are compared with it. */

import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { Ending, LessonParts, Plan, ScenarioText } from "../../netsplit.js";
import type { Parts } from "../app.ts";
import { restart } from "../run/run-again.ts";
import { positionOf, toldOf } from "../run/runs.ts";
import { type Asking, keyOf } from "./prediction.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

export type Finished = { scenario: ScenarioText; parts: LessonParts; ending: Ending };

/** `position` is that of the switches. `finished` is set by an ending that went as written, and `hasEnded` by any. */
type FirstRun = Pick<ScenarioText, "sentences" | "prediction"> & {
  position: string[];
  plan: Plan;
  /** Missing in a run that an earlier version has stored. */
  asking?: Asking;
  hasEnded?: boolean;
  finished?: Finished;
  /** The run that has that ending, for its texts in another language. */
  ended?: { plan: Plan; at_us: number };
};

/** A first run with its lesson's key. */
export type StoredFirstRun = [string, FirstRun];

const firstRuns = new Map<string, FirstRun>();

const isOriginal = (app: App, parts: LessonParts) => !parts.is_fix && app.run.need().changes().length === 0;

/** Remembers the open run, and its ending, if it is a lesson's first run. */
export function noteRun(app: App, scenario: ScenarioText, parts: LessonParts, ending: Ending | null) {
  if (!isOriginal(app, parts)) return;
  const [key, plan] = [keyOf(scenario), app.run.need().plan()];
  const first = { ...firstRuns.get(key), ...textsOf(scenario, parts), plan: { ...plan, interventions: [] } };
  if (ending) first.hasEnded = true;
  if (ending?.as_written) {
    first.finished = { scenario, parts, ending };
    first.ended = { plan, at_us: app.run.need().cursor().end_us };
  }
  firstRuns.set(key, first);
}

function textsOf({ sentences, prediction }: ScenarioText, { switches, asks_after, answer_order }: LessonParts) {
  return { sentences, prediction, position: positionOf(switches), asking: { asks_after, answer_order } };
}

/** Plays the open lesson's first run again, for its texts in the page's language. The other lessons' are forgotten. */
export async function translateFirstRuns({ run, wasm }: App) {
  const key = run.scenario ? keyOf(run.scenario) : "";
  const first = firstRuns.get(key);
  firstRuns.clear();
  const id = run.scenario?.id;
  const opened =
    first && wasm.instanceFor(run.module)?.open({ plan: first.ended?.plan ?? first.plan, ...(id && { scenario: id }) });
  if (!first || !opened?.ok) return;
  const lab = opened.value;
  await lab.seekTime(first.ended?.at_us ?? 0);
  const [scenario, parts, ending] = [toldOf(lab), lab.lessonParts(), lab.story()?.ending];
  lab.free();
  if (parts)
    firstRuns.set(key, { ...first, ...textsOf(scenario, parts), ...(ending && { finished: { scenario, parts, ending } }) });
}

const firstRunOf = (app: App, scenario: ScenarioText, parts: LessonParts) =>
  isOriginal(app, parts) ? undefined : firstRuns.get(keyOf(scenario));

/** The first run's ending, if the open run is another one. */
export const firstEnding = (app: App, { scenario, parts }: Finished) => firstRunOf(app, scenario, parts)?.finished;

/** The first run, if the reader has moved a switch before it ended, and the switches' positions that differ from it. */
function skipped(app: App, scenario: ScenarioText, parts: LessonParts) {
  const first = parts.is_fix || parts.has_result ? firstRunOf(app, scenario, parts) : undefined;
  const moved = first && !first.hasEnded ? movedSwitches(parts, first.position) : [];
  return first && moved.length > 0 ? { ...first, moved } : null;
}

/** The positions of a run's switches that another run lacks. */
export const movedSwitches = (own: LessonParts, other: string[]) =>
  positionOf(own.switches).filter((option) => !other.includes(option));

/** The first run from which the open run borrows its setup or comparison, to be kept over a reload. */
export function borrowedRun(app: App): StoredFirstRun | undefined {
  const [{ scenario }, parts] = [app.run, app.lab?.lessonParts()];
  const first = scenario && parts && firstRunOf(app, scenario, parts);
  return first ? [keyOf(scenario), first] : undefined;
}

export const restoreFirstRun = ([key, first]: StoredFirstRun) => firstRuns.set(key, first);

/** The open run's texts. A reader who has not finished the first run still needs its setup and prediction. */
export function withSetup(app: App, scenario: ScenarioText, parts: LessonParts): ScenarioText {
  const first = skipped(app, scenario, parts);
  if (!first) return scenario;
  const change = t("Your change: {switches}.", { switches: first.moved.join(", ") });
  return { ...scenario, prediction: first.prediction, sentences: `${first.sentences} ${change}` };
}

/** How the open run asks its prediction, which may be borrowed from a first run with more steps. */
export function askingOf(app: App, scenario: ScenarioText, parts: LessonParts): Asking {
  const first = skipped(app, scenario, parts);
  if (!first?.prediction) return parts;
  const { asks_after = 0, answer_order = [...first.prediction.answers.keys()] } = first.asking ?? {};
  return { asks_after: Math.min(asks_after, scenario.steps.length - 1), answer_order };
}

/** The button that leads to a skipped first run. */
export function firstRunButton(app: App, { scenario, parts }: Finished) {
  const first = skipped(app, scenario, parts);
  const onclick = () => first && restart(app, first.plan, t("The scenario starts over."));
  return first && h("button", { type: "button", key: "first", onclick }, t("Run with the original settings"));
}
