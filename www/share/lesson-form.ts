/** The fields of *Make a lesson*. An empty one shows the sentence that the lab will fill in. */

import type { MadeLesson } from "../netsplit.js";
import { h } from "../ui/dom.ts";
import { field } from "../ui/fields.ts";
import { t } from "../ui/language.ts";
import { time } from "../ui/words.ts";
import { ANSWERS, type LessonDraft, stepField } from "./lesson-draft.ts";

/** @param own the lesson with only the lab's sentences */
export function lessonFields(draft: LessonDraft, own: MadeLesson) {
  const steps = own.steps.map(({ text, at_us }, index) =>
    field(t("Step {n}, at {time}", { n: index + 1, time: time(at_us) }), line(draft, stepField(own.steps, index), text)),
  );
  const leftOut = t("These actions are left out, because they had no effect or come after the cursor: {actions}.", {
    actions: own.left_out.join("; "),
  });
  return [
    field(t("Title"), line(draft, "title", own.title)),
    field(t("Question"), line(draft, "question", own.question)),
    predictionFields(draft),
    ...steps,
    h("p", { hidden: own.left_out.length === 0 }, leftOut),
    h("p", null, h("strong", null, t("The lesson expects:")), " ", own.expected),
    field(t("Takeaway (optional)"), line(draft, "takeaway")),
  ];
}

function line(draft: LessonDraft, name: string, placeholder?: string) {
  const input = h("input", { name, placeholder, value: draft.get(name), autocomplete: "off" });
  input.addEventListener("input", () => draft.set(name, input.value));
  return input;
}

function predictionFields(draft: LessonDraft) {
  const answers = Array.from({ length: ANSWERS }, (_, index) => answerFields(draft, index));
  return h(
    "details",
    { open: draft.prediction() !== null },
    h("summary", null, t("Prediction (optional)")),
    field(t("What should students predict?"), line(draft, "prediction")),
    h("div", { class: "lesson-answers" }, answers),
  );
}

function answerFields(draft: LessonDraft, index: number) {
  const name = `answer.${index}`;
  const isRight = h("input", {
    type: "radio",
    name: "right",
    checked: draft.get("right") === name,
    "aria-label": t("Answer {n} is correct", { n: index + 1 }),
    onchange: () => draft.set("right", name),
  });
  const answer = field(t("Answer {n}", { n: index + 1 }), line(draft, name));
  return h("div", null, answer, h("label", { class: "toggle" }, isRight, t("correct")));
}

/** What a begun prediction lacks, and the name of the field to complete. */
export function predictionGap(draft: LessonDraft) {
  const prediction = draft.prediction();
  if (!prediction) return null;
  if (prediction.question === "") return { name: "prediction", text: t("The prediction needs a question.") };
  if (prediction.answers.length < 2) {
    const name = draft.get("answer.0").trim() ? "answer.1" : "answer.0";
    return { name, text: t("The prediction needs at least two answers.") };
  }
  return prediction.right === 0 ? { name: "right", text: t("Mark the correct answer.") } : null;
}
