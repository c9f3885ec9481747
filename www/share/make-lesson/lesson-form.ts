/** The fields of *Make a lesson*. An empty one shows the sentence that the lab will fill in. */

import { h } from "../../base/dom.ts";
import type { Texts } from "../../base/draft.ts";
import { t } from "../../base/language.ts";
import { dateTime, time } from "../../base/words.ts";
import type { MadeLesson, MadeStop } from "../../netsplit.js";
import { field } from "../../ui/fields.ts";
import { type LessonDraft, labelField } from "./lesson-draft.ts";
import { otherDrafts } from "./run-drafts.ts";

/** @param own the lesson without the draft's texts */
export function lessonFields(draft: LessonDraft, own: MadeLesson) {
  const leftOut = t("These actions are left out, because they had no effect or come after the cursor: {actions}.", {
    actions: own.left_out.join("; "),
  });
  return [
    field(t("Title"), line(draft, "title", own.title)),
    field(t("Question"), line(draft, "question", own.question)),
    predictionFields(draft),
    h("p", null, t("The lesson stops at these moments. Each sentence appears below the picture.")),
    ...own.stops.flatMap((stop) => stopFields(draft, own, stop)),
    h("p", { hidden: own.left_out.length === 0 }, leftOut),
    field(t("Explanation at the end (optional)"), lines(draft, "explanation")),
    h("p", { hidden: own.expected === "" }, h("strong", null, t("The lab adds:")), " ", own.expected),
    field(t("Takeaway (optional)"), line(draft, "takeaway")),
  ];
}

function stopFields(draft: LessonDraft, own: MadeLesson, stop: MadeStop) {
  const place = { n: own.stops.indexOf(stop) + 1, time: time(stop.at_us) };
  const name = draft.captionField(own, stop);
  const caption = lines(draft, name, stop.caption);
  if (place.n === own.stops.length) return [field(t("At the end, at {time}", place), caption)];
  const label = line(draft, labelField(name), stop.name);
  return [field(t("Before step {n}, at {time}", place), caption), field(t("Label of step {n}", place), label)];
}

function line(draft: LessonDraft, name: string, placeholder?: string) {
  return bound(draft, h("input", { name, placeholder, autocomplete: "off" }));
}

function lines(draft: LessonDraft, name: string, placeholder?: string) {
  return bound(draft, h("textarea", { name, placeholder, rows: 2 }));
}

function bound(draft: LessonDraft, control: HTMLInputElement | HTMLTextAreaElement) {
  control.value = draft.get(control.name);
  control.addEventListener("input", () => draft.set(control.name, control.value));
  return control;
}

function predictionFields(draft: LessonDraft) {
  const answers = Array.from({ length: draft.answerCount }, (_, index) => answerFields(draft, index));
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

/** The drafts of other runs and lessons, so that no text depends on finding its run again. */
export function otherDraftList(own: LessonDraft, use: (texts: Texts) => void) {
  const rows = otherDrafts(own.typed).map(({ draft: { texts }, editedMs, link }) => {
    const title = texts.title || Object.values(texts).find((text) => text.trim());
    return h(
      "li",
      { class: "row" },
      h("span", null, title, " ", h("small", { class: "muted" }, dateTime(editedMs))),
      h("button", { type: "button", class: "quiet", onclick: () => use(texts) }, t("Use these texts")),
      link !== "" && h("a", { href: location.pathname + location.search + link }, t("Open its run")),
    );
  });
  const summary = h("summary", null, t("Your other drafts ({n})", { n: rows.length }));
  return h("details", { class: "other-drafts", hidden: rows.length === 0 }, summary, h("ul", null, rows));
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
