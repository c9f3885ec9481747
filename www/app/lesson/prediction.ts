/** The reader's prediction: when it is asked, and what the reader answered. Answers are kept in the browser. */

import { storesNothing } from "../../base/storage.ts";
import type { LessonParts, ScenarioText } from "../../netsplit.js";
import type { Parts } from "../app.ts";
import { PREFIX } from "../code/drafts.ts";
import type { OpenRun } from "../run/run.ts";

type App = Parts<"run" | "time" | "actions">;

export type Asking = Pick<LessonParts, "asks_after" | "answer_order">;

const PLACE = `${PREFIX}predictions`;

/** The index of the chosen answer, by scenario. It also serves a browser without storage. */
const answers: Map<string, number> = new Map();

/** A lesson from a file has no id, so `toldOf` adds the checksum of its text. */
export const keyOf = ({ id, checksum }: ScenarioText & { checksum?: number }) => id || `file ${checksum}`;

function stored(): Record<string, unknown> {
  try {
    return { ...JSON.parse(localStorage.getItem(PLACE) ?? "{}") };
  } catch {
    return {};
  }
}

/** The index of the reader's answer, or null if there is none. */
export function answerTo(scenario: ScenarioText): number | null {
  const answer = answers.get(keyOf(scenario)) ?? stored()[keyOf(scenario)] ?? claimOldAnswer(scenario);
  return typeof answer === "number" && scenario.prediction?.answers[answer] !== undefined ? answer : null;
}

export function saveAnswer(scenario: ScenarioText, answer: number) {
  answers.set(keyOf(scenario), answer);
  store({ ...stored(), [keyOf(scenario)]: answer });
}

/** Earlier releases stored a file's answer under its prediction alone. The first lesson with that prediction takes it over. */
function claimOldAnswer(scenario: ScenarioText): unknown {
  if (scenario.id) return undefined;
  const { [JSON.stringify(scenario.prediction)]: answer, ...others } = stored();
  if (answer !== undefined) store({ ...others, [keyOf(scenario)]: answer });
  return answer;
}

function store(all: Record<string, unknown>) {
  if (storesNothing()) return;
  try {
    localStorage.setItem(PLACE, JSON.stringify(all));
  } catch {
    // Without storage, the answer lasts for this visit.
  }
}

/** The number of steps that remain before the prediction, which is negative after its step; null if the run has none. */
export function stepsUntilPrediction({ lab, scenario }: OpenRun) {
  const parts = scenario?.prediction && lab?.lessonParts();
  return parts ? parts.asks_after - (lab?.story()?.marks.length ?? 0) : null;
}

/** Whether the run rests before the prediction's step. */
export function isPredictionDue({ run, time, actions }: App) {
  if (stepsUntilPrediction(run) !== 0 || time.watched !== null) return false;
  // An embed may play by itself before its first step.
  return run.lab?.lessonParts()?.asks_after === 0 ? actions.doneUntil(Infinity).length === 0 : !run.playing;
}
