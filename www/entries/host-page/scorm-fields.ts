/** A learner's result in the data model of SCORM 1.2. */

import type { Field } from "./scorm-platform.ts";
import type { Result } from "./scorm-record.ts";

export const STATUS = "cmi.core.lesson_status";
export const SCORE = "cmi.core.score.raw";
export const RECORD = "cmi.suspend_data";

/** A time span has at most four digits for its hours. */
const SECONDS_MAX = 9999 * 3600;

export const plainField = (name: string, value: string): Field => ({ name, value, detour: value });

/** The result that a platform's status and score stand for. Rounding undoes a detour. */
export function resultOf(status: string, raw: string): Result {
  const number = Math.round(Number.parseFloat(raw));
  const hasPassed = status === "passed" || number === 100;
  if (number >= 0 && number <= 100) return { score: number, hasPassed, prediction: null };
  return { score: hasPassed ? 100 : null, hasPassed, prediction: null };
}

/** Whether a platform's score is left from a repeat of which only the first half arrived. */
export const isDetour = (raw: string) => !Number.isInteger(Number(raw));

export function gradeFields({ score, hasPassed }: Result): Field[] {
  const fields = score === null ? [] : [scoreField(SCORE, score)];
  if (hasPassed) fields.push({ name: STATUS, value: "passed", detour: "completed" });
  return fields;
}

/** The values that a platform need not support. */
export function detailFields({ score, prediction }: Result, elapsedMs: number): Field[] {
  const fields = [
    { name: "cmi.core.exit", value: "suspend", detour: "" },
    plainField("cmi.core.session_time", timeSpan(elapsedMs)),
  ];
  if (score !== null) fields.push(scoreField("cmi.core.score.min", 0), scoreField("cmi.core.score.max", 100));
  if (!prediction) return fields;
  const { chosen, right } = prediction;
  return [
    ...fields,
    { name: "cmi.interactions.0.id", value: "prediction", detour: "prediction-1" },
    { name: "cmi.interactions.0.type", value: "choice", detour: "likert" },
    { name: "cmi.interactions.0.correct_responses.0.pattern", value: letterOf(right), detour: "0" },
    { name: "cmi.interactions.0.student_response", value: letterOf(chosen), detour: "0" },
    { name: "cmi.interactions.0.result", value: chosen === right ? "correct" : "wrong", detour: "neutral" },
  ];
}

/** Moodle compares scores as numbers, so "100.0" would be no detour. */
const scoreField = (name: string, score: number): Field => ({
  name,
  value: String(score),
  detour: String(Math.abs(100 * score - 1) / 100),
});

/** The first answer is "a". */
const letterOf = (answer: number) => (10 + answer).toString(36);

function timeSpan(ms: number) {
  const seconds = Math.min(Math.max(ms / 1000, 0), SECONDS_MAX);
  const parts = [seconds / 3600, (seconds / 60) % 60, seconds % 60];
  return parts.map((part) => String(Math.floor(part)).padStart(2, "0")).join(":");
}
