/** The story of an exercise: its goal, hints and messages, and the way on. It fills the places of a lesson's parts. */

import { linkTo } from "../app/address.ts";
import type { App } from "../app/app.ts";
import { whereNext } from "../course/next.ts";
import { idOfRun, titleOf } from "../course/own-track.ts";
import { isFinished } from "../course/progress.ts";
import { isEmbed } from "../course/storage.ts";
import type { Exercise, ScenarioText } from "../netsplit.js";
import type { Places } from "../story/challenge.ts";
import { fold, foot } from "../story/folds.ts";
import { hintList } from "../story/hints.ts";
import { nextLink, related } from "../story/onward.ts";
import { takeawayLine } from "../story/outcome.ts";
import { h, redraw } from "../ui/dom.ts";
import { verdictIcon } from "../ui/icons.ts";
import { t } from "../ui/language.ts";
import { unbroken } from "../ui/words.ts";
import { testsOf } from "./tests.ts";

/** @param unfold expands the story when it is collapsed to a strip */
export function drawExercise(app: App, scenario: ScenarioText, exercise: Exercise, places: Places, unfold: () => void) {
  const { pass } = testsOf(app);
  const isSolved = pass || isFinished(idOfRun(app));
  const solved = isSolved && (pass ? t("Solved") : t("Solved earlier"));
  const isNew = redraw(places.rules, [exercise.goal, solved], () => [
    goal(exercise, solved),
    isSolved && takeawayLine(app.lab?.lessonParts()?.takeaway ?? ""),
  ]);
  if (isNew && pass) places.rules.parentElement?.scrollTo(0, 0);
  redraw(places.result, "exercise", () => [wayToCode(app)]);
  redraw(places.end, [exercise, isSolved, whereNext(app)], () => [
    h("button", { type: "button", class: "told", key: "told", onclick: unfold }, isSolved ? t("Solved") : t("Task and hints")),
    h("div", { class: "folds" }, hintList(exercise.hints, withCode), messages(exercise), background(app, scenario, exercise)),
    foot(exercise.tests.length > 0 && nextLink(app, scenario, isSolved ? t("Next:") : t("Skip to:"))),
  ]);
  // In an embed, a filled Next would cover the button for the editor.
  places.end.querySelector(".next")?.classList.toggle("primary", pass && !isEmbed());
  places.result.querySelector("button")?.classList.toggle("primary", !pass && app.look.tab !== "code");
}

/** Code stands between backticks. */
const withCode = (text: string) => text.split("`").map((part, n) => (n % 2 ? h("code", null, part) : unbroken(part)));

function goal({ goal }: Exercise, solved: string | false) {
  const heading = h("h3", null, solved ? [verdictIcon("holds"), solved] : t("Your goal"));
  return h("div", { class: `exercise-goal ${solved ? "solved" : ""}` }, heading, h("p", null, withCode(goal)));
}

function wayToCode(app: App) {
  const button = h("button", { type: "button", key: "code", onclick: () => app.code.reveal() }, t("Open the editor"));
  return h("li", { class: "open", "aria-current": "step" }, h("div", null, button));
}

function messages({ messages }: Exercise) {
  const entries = messages.flatMap(({ request, reply, text }) => [
    h("dt", null, h("code", null, request), reply !== "" && [" → ", h("code", null, reply)]),
    h("dd", null, withCode(text)),
  ]);
  return entries.length > 0 && fold("messages", t("The messages of this task"), h("dl", { class: "exercise-messages" }, entries));
}

function background(app: App, scenario: ScenarioText, { follows }: Exercise) {
  const lesson = follows && app.run.limits.isFree && h("a", { href: linkTo(follows) }, titleOf(app.wasm, follows));
  const more = related(app, scenario);
  if (lesson) more.prepend(h("p", null, t("The lesson on this topic:"), " ", lesson));
  return more.querySelector("a, li") && fold("background", t("Background"), more);
}
