/** The Task tab: an exercise's goal, rules, messages and hints, or the introduction of another run with code. */

import { linkTo } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { testsOf } from "../../app/code/tests.ts";
import { whereNext } from "../../app/progress/next.ts";
import { idOfRun, titleOf } from "../../app/progress/own-track.ts";
import { isFinished } from "../../app/progress/progress.ts";
import { unchangedIntroduction } from "../../app/run/kinds.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Exercise, ScenarioText } from "../../netsplit.js";
import { verdictIcon } from "../../ui/verdict-icon.ts";
import { fold } from "../story/folds.ts";
import { hintList } from "../story/hints.ts";
import { nextLink, related } from "../story/onward.ts";
import { takeawayLine } from "../story/outcome.ts";
import { suggestionList } from "../story/suggestions.ts";
import { formatted } from "./formatted.ts";

type App = Parts<"wasm" | "run" | "caption" | "look" | "code">;

type Format = (text: string) => ReturnType<typeof formatted>;

/** Returns whether the content has changed. */
export function drawTask(app: App, place: HTMLElement, scenario: ScenarioText, exercise: Exercise | null) {
  const solved = testsOf(app).pass ? t("Solved") : isFinished(idOfRun(app)) && t("Solved earlier");
  const suggestions = app.run.limits.offersAll ? unchangedIntroduction(app.run.need(), app.run.kind)?.suggestions : undefined;
  const { question, sentences } = scenario;
  return redraw(place, [question, sentences, suggestions, exercise, exercise && [solved, whereNext(app)]], () => [
    h("h2", { tabindex: -1 }, unbroken(question)),
    h("p", null, formatted(sentences)),
    suggestions && suggestionList(suggestions),
    exercise && exerciseParts(app, scenario, exercise, solved),
  ]);
}

function exerciseParts(app: App, scenario: ScenarioText, exercise: Exercise, solved: string | false) {
  const format: Format = (text) => formatted(text, app.run.offersLinks);
  const heading = h("h3", null, solved ? [verdictIcon("holds"), solved] : t("Your goal"));
  const toCode = h("button", { type: "button", key: "code", onclick: () => app.code.reveal() }, t("Show the code"));
  return [
    h("div", { class: `exercise-goal ${solved ? "solved" : ""}` }, heading, h("p", null, format(exercise.goal))),
    solved && h("p", null, t("Passing is no proof, because the tests try only some of the possible runs.")),
    solved && takeawayLine(app.lab?.lessonParts()?.takeaway ?? ""),
    ...rules(exercise, format),
    ...messages(exercise, format),
    h(
      "div",
      { class: "folds" },
      hintList(scenario, exercise.hints, format),
      earlierRules(app, exercise, format),
      background(app, scenario, exercise),
    ),
    h("div", { class: "row" }, toCode, exercise.tests.length > 0 && nextLink(app, scenario, solved ? t("Next:") : t("Skip to:"))),
  ];
}

function rules({ rules }: Exercise, format: Format) {
  const items = rules.map((rule) => h("li", null, format(rule)));
  return items.length > 0 ? [h("h3", null, t("Rules")), h("ol", { class: "exercise-rules" }, items)] : [];
}

/** The rules of the earlier stages still apply. An embed without links has no other way to them. */
function earlierRules(app: App, { continues }: Exercise, format: Format): HTMLElement[] {
  if (!continues || app.run.offersLinks) return [];
  const opened = app.wasm.instance?.open({ scenario: continues });
  if (!opened?.ok) return [];
  const earlier = opened.value.exercise();
  opened.value.free();
  if (!earlier) return [];
  const content = [...rules(earlier, format), ...messages(earlier, format)];
  return [...earlierRules(app, earlier, format), fold(continues, titleOf(app.wasm, continues), content)];
}

function messages({ messages }: Exercise, format: Format) {
  const entries = messages.flatMap(({ request, reply, text }) => [
    h("dt", null, h("code", null, request), reply !== "" && [" → ", h("code", null, reply)]),
    h("dd", null, format(text)),
  ]);
  return entries.length > 0 ? [h("h3", null, t("The messages of this task")), h("dl", null, entries)] : [];
}

function background(app: App, scenario: ScenarioText, { follows }: Exercise) {
  const lesson = follows && app.run.offersLinks && h("a", { href: linkTo(follows) }, titleOf(app.wasm, follows));
  const more = related(app, scenario);
  if (lesson) more.prepend(h("p", null, t("The lesson on this topic:"), " ", lesson));
  return more.querySelector("a, li") && fold("background", t("Background"), more);
}
