/** The texts typed into *Make a lesson*. This tab keeps one draft for each system. */

import { Store } from "../course/storage.ts";
import type { LessonForm, MadeStep } from "../netsplit.js";

export const ANSWERS = 4;

const store = new Store("sessionStorage", "netsplit.lesson-draft.");

/** A step's field is named after the lab's own sentence, so its text stays when actions are added, moved or undone. */
export function stepField(steps: MadeStep[], index: number) {
  const text = steps[index]?.text;
  const earlier = steps.slice(0, index).filter((step) => step.text === text);
  return `step.${earlier.length}.${text}`;
}

export class LessonDraft {
  constructor(private readonly system: string) {}

  get(field: string) {
    return store.get(`${this.system}.${field}`) ?? "";
  }

  set(field: string, text: string) {
    // Half of a surrogate pair has no form in a file.
    store.set(`${this.system}.${field}`, text.replace(/\p{Cs}/gu, "\ufffd") || null);
  }

  clear() {
    for (const key of store.keys()) if (key.startsWith(`${this.system}.`)) store.set(key, null);
  }

  /** Null if nothing of it is typed. Empty answers are left out, and `right` is 0 until one of the others is marked. */
  prediction() {
    const fields = Array.from({ length: ANSWERS }, (_, n) => `answer.${n}`).filter((field) => this.get(field).trim());
    const question = this.get("prediction").trim();
    if (question === "" && fields.length === 0) return null;
    return { question, answers: fields.map((field) => this.get(field).trim()), right: fields.indexOf(this.get("right")) + 1 };
  }

  form(steps: MadeStep[]): LessonForm {
    return {
      title: this.get("title"),
      question: this.get("question"),
      prediction: this.prediction(),
      steps: steps.map((_, index) => this.get(stepField(steps, index))),
      takeaway: this.get("takeaway"),
    };
  }
}
