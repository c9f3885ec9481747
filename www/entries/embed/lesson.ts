/** Opens the text of a lesson file that the host page has sent. */

import type { Parts } from "../../app/app.ts";
import { h } from "../../base/dom.ts";
import { SHARED_SYSTEMS } from "../../base/download/modules.ts";
import { t } from "../../base/language.ts";
import { refusal } from "../../base/words.ts";
import { isLessonOf } from "../host-page/lesson-head.ts";

type App = Parts<"wasm" | "run" | "caption" | "runs">;

export type Mistake = { line: number; column: number; message: string; hint: string };
export type Refused = { message: string; mistakes: Mistake[] };

/** Returns null if the lesson is open. Otherwise the run stays as it is. */
export async function openLesson(app: App, text: string): Promise<Refused | null> {
  const reader = (isLessonOf(SHARED_SYSTEMS, text) && app.wasm.shared) || (await app.wasm.loadTools());
  const read = reader?.readScenario("lesson.toml", text);
  if (!read) throw new Error("the reader gave up the download");
  if (!read.ok) return { message: refusal(read.error), mistakes: [] };
  const { plan, diagnostics } = read.value;
  if (!plan) {
    const mistakes = diagnostics.map(({ place: { line, column }, message, hint }) => ({ line, column, message, hint }));
    return { message: t("The lesson has {n} {n|error|errors}.", { n: mistakes.length }), mistakes };
  }
  const before = app.run.n;
  await app.runs.openWithoutAddress({ plan });
  return app.run.n === before ? { message: app.caption.current.text, mistakes: [] } : null;
}

/** Gives the poster a file's words. The parts that belong to the address go: its title, picture, question and link. */
export function announceLesson({ title, question }: { title: string; question: string }) {
  document.querySelector(".poster-head")?.replaceChildren();
  document.querySelector(".poster-picture")?.replaceWith(h("div", { class: "poster-picture" }, h("h1", null, title)));
  document.querySelector(".poster-question")?.replaceWith(h("p", { class: "poster-question" }, question));
}
