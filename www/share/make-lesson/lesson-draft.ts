/** The texts typed into *Make a lesson*. Each run has a draft of its own, and so has each lesson that is revised. */

import type { Parts } from "../../app/app.ts";
import { checksum } from "../../base/checksum.ts";
import { Draft, type Texts } from "../../base/draft.ts";
import { Store } from "../../base/storage.ts";
import type { LessonForm, MadeLesson, MadeStop, Plan, ScenarioText } from "../../netsplit.js";
import { draftOfRun, noteEdit } from "./run-drafts.ts";

type App = Parts<"run">;

const ANSWERS = 4;

/** Up to version 0.1.2, a tab kept one draft for each system, and one under `revision`. */
const released = new Store("sessionStorage", "netsplit.lesson-draft.");

const fieldAt = ({ at_us, event }: MadeStop) => `stop.${at_us}.${event}`;

/** An item of a list, after the number of equal ones before it. */
const occurrence = <T>(items: T[], index: number) =>
  `${items.slice(0, index).filter((item) => item === items[index]).length}.${items[index]}`;

/** The field for the label of the step that follows a caption. */
export const labelField = (captionField: string): string => `label.${captionField}`;

export class LessonDraft {
  /** The open lesson's texts, by field. They stand until the author types. */
  #written = new Map<string, string>();
  answerCount = ANSWERS;

  /** @param plan null if the open lesson is being revised */
  private constructor(
    private readonly app: App,
    readonly typed: Draft,
    private readonly plan: Plan | null,
  ) {}

  static ofRun(app: App, plan: Plan) {
    return new LessonDraft(app, draftOfRun(app, plan), plan);
  }

  /** A draft that starts from the open lesson. */
  static of(app: App, lesson: MadeLesson, prediction: ScenarioText["prediction"]) {
    const draft = new LessonDraft(app, new Draft(`lesson ${checksum(lesson.file)}`), null);
    if (released.get("revision.file") === lesson.file) {
      released.set("revision.file", null);
      draft.#adoptReleased("revision.", (field) => field);
    }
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
    return this.plan === null;
  }

  get(field: string) {
    return this.typed.texts[field] ?? this.#written.get(field) ?? "";
  }

  set(field: string, text: string) {
    // Half of a surrogate pair has no form in a file.
    this.typed.set(field, text.replace(/\p{Cs}/gu, "\ufffd"));
    noteEdit(this.app, this.typed);
  }

  /** In a new lesson, a step's field is named after its actions, so its text stays when actions are added, moved or undone. */
  captionField({ steps, stops }: MadeLesson, stop: MadeStop) {
    const { plan } = this;
    if (!plan) return fieldAt(stop);
    if (stop.step === null) return stop === stops.at(-1) ? "stop.last" : fieldAt(stop);
    const actionsAt = (at_us: number) => plan.interventions.filter(({ at }) => at.at_us === at_us).map(({ action }) => action);
    const keys = steps.map(({ at_us }) => checksum(JSON.stringify(actionsAt(at_us))));
    return `action.${occurrence(keys, stop.step)}`;
  }

  /** Takes over the draft that the last release left in this tab. It named a step's field after the label. */
  adoptReleased(lesson: MadeLesson) {
    if (!this.plan) return;
    const labels = lesson.steps.map(({ text }) => text);
    const fields = new Map<string, string>();
    for (const stop of lesson.stops) {
      if (stop.step === null) continue;
      const before = `step.${occurrence(labels, stop.step)}`;
      const now = this.captionField(lesson, stop);
      fields.set(before, now).set(labelField(before), labelField(now));
    }
    this.#adoptReleased(`${this.plan.system}.`, (field) => (/^(label\.)?step\./.test(field) ? fields.get(field) : field));
  }

  /** @param rename a text for which it has no field waits for another run or language */
  #adoptReleased(prefix: string, rename: (field: string) => string | undefined) {
    const texts: Texts = {};
    for (const key of released.keys()) {
      const field = key.startsWith(prefix) && rename(key.slice(prefix.length));
      if (!field) continue;
      texts[field] = released.get(key) ?? "";
      released.set(key, null);
    }
    if (Object.keys(texts).length === 0) return;
    const overwrites = Object.keys(texts).some((field) => field in this.typed.texts);
    if (overwrites) this.typed.replace({ ...this.typed.texts, ...texts });
    for (const [field, text] of Object.entries(texts)) this.set(field, text);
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
