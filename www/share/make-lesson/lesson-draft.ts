/** The texts typed into *Make a lesson*. This tab keeps one draft for each system, and one for the lesson that is being revised. */

import { Store } from "../../base/storage.ts";
import type { LessonForm, MadeLesson, MadeStop, ScenarioText } from "../../netsplit.js";

const ANSWERS = 4;
const REVISION = "revision";

const store = new Store("sessionStorage", "netsplit.lesson-draft.");

const fieldAt = ({ at_us, event }: MadeStop) => `stop.${at_us}.${event}`;

/** The field for the label of the step that follows a caption. */
export const labelField = (captionField: string): string => `label.${captionField}`;

export class LessonDraft {
  /** The open lesson's texts, by field. They stand until the author types. */
  #written = new Map<string, string>();
  answerCount = ANSWERS;

  /** @param scope the system */
  constructor(private readonly scope: string) {}

  /** A draft that starts from the open lesson. */
  static of(lesson: MadeLesson, prediction: ScenarioText["prediction"]) {
    const draft = new LessonDraft(REVISION);
    if (draft.get("file") !== lesson.file) draft.clear();
    draft.set("file", lesson.file);
    const written = draft.#written;
    for (const field of ["title", "question", "explanation", "takeaway"] as const) written.set(field, lesson[field]);
    for (const stop of lesson.stops) written.set(fieldAt(stop), stop.caption);
    if (!lesson.differs) for (const stop of lesson.stops) written.set(labelField(fieldAt(stop)), stop.name);
    if (!prediction) return draft;
    written.set("prediction", prediction.question).set("right", `answer.${prediction.right}`);
    for (const [n, answer] of prediction.answers.entries()) written.set(`answer.${n}`, answer);
    draft.answerCount = Math.max(ANSWERS, prediction.answers.length);
    return draft;
  }

  get isRevision() {
    return this.scope === REVISION;
  }

  get(field: string) {
    return store.get(`${this.scope}.${field}`) ?? this.#written.get(field) ?? "";
  }

  set(field: string, text: string) {
    // Half of a surrogate pair has no form in a file.
    store.set(`${this.scope}.${field}`, text.replace(/\p{Cs}/gu, "\ufffd"));
  }

  clear() {
    for (const key of store.keys()) if (key.startsWith(`${this.scope}.`) && key !== `${REVISION}.file`) store.set(key, null);
  }

  /** In a new lesson, a step's field is named after its label, so its text stays when actions are added, moved or undone. */
  captionField({ steps, stops }: MadeLesson, stop: MadeStop) {
    if (this.isRevision) return fieldAt(stop);
    if (stop.step === null) return stop === stops.at(-1) ? "stop.last" : fieldAt(stop);
    const text = steps[stop.step]?.text;
    const earlier = steps.slice(0, stop.step).filter((step) => step.text === text);
    return `step.${earlier.length}.${text}`;
  }

  /** Null if nothing of it is typed. Empty answers are left out, and `right` is 0 until one of the others is marked. */
  prediction() {
    const fields = Array.from({ length: this.answerCount }, (_, n) => `answer.${n}`).filter((field) => this.get(field).trim());
    const question = this.get("prediction").trim();
    if (question === "" && fields.length === 0) return null;
    return { question, answers: fields.map((field) => this.get(field).trim()), right: fields.indexOf(this.get("right")) + 1 };
  }

  form(lesson: MadeLesson): LessonForm {
    return {
      title: this.get("title"),
      question: this.get("question"),
      prediction: this.prediction(),
      names: lesson.stops.map((stop) => this.get(labelField(this.captionField(lesson, stop)))),
      captions: lesson.stops.map((stop) => this.get(this.captionField(lesson, stop))),
      explanation: this.get("explanation"),
      takeaway: this.get("takeaway"),
    };
  }
}
