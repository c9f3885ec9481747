/** The ending of a lesson: its answer and short explanation, the rest in folds, and one next action. */

import type { App } from "../app/app.ts";
import { startLessonOver } from "../app/run-again.ts";
import { positionOf } from "../app/runs.ts";
import { misbehaviorProof } from "../details/traitor.ts";
import type { Ending, LessonParts, ScenarioText } from "../netsplit.js";
import { type Child, h } from "../ui/dom.ts";
import { language, t } from "../ui/language.ts";
import { fragment } from "../ui/templates.ts";
import { unbroken } from "../ui/words.ts";
import { answerCard, comparisonCard } from "./answer.ts";
import { fold, foot } from "./folds.ts";
import { incidentReport, leftOut } from "./incident.ts";
import { nextLink, recap, related } from "./onward.ts";
import { explanation, paragraph, runAgainButton, takeawayLine, unexplained } from "./outcome.ts";

type Finished = { scenario: ScenarioText; parts: LessonParts; ending: Ending };

/** The reader's run of each lesson as it is written, by language and title. Later runs are compared with it. */
const firstRuns = new Map<string, Finished>();

/**
 * @param steps the list of steps
 * @param choices the settings to try, in a lesson without switches
 */
export function endingOf(app: App, now: Finished, steps: HTMLElement, choices: Child) {
  const { scenario, parts, ending } = now;
  const key = `${language()} ${scenario.title} ${scenario.question}`;
  const isOriginal = !parts.is_fix && app.run.need().changes().length === 0;
  if (isOriginal && ending.as_written) firstRuns.set(key, now);
  const first = isOriginal ? undefined : firstRuns.get(key);
  const convicted = app.lab?.traitors().find((traitor) => traitor.conviction);
  const inFull = [
    ...(ending.as_written && ending.summary.length > 0 ? parts.paragraphs.map(paragraph) : []),
    parts.incident && leftOut(parts.incident),
    convicted && h("div", null, fragment(misbehaviorProof(app, convicted))),
  ];
  return [
    h("h3", { tabindex: -1, class: "hidden" }, t("What happened")),
    (first && comparison(first, now)) || answerCard(scenario, ending),
    ...inShort(app, now),
    choices,
    recap(app),
    h(
      "div",
      { class: "folds" },
      inFull.some(Boolean) && fold("in-full", t("What happened, in full"), inFull),
      first &&
        fold(
          "first-run",
          t("Your first run and prediction"),
          answerCard(first.scenario, first.ending),
          first.parts.paragraphs.map(paragraph),
        ),
      fold(
        "setup",
        t("Setup, steps, variants and sources"),
        parts.incident && incidentReport(parts.incident),
        h("p", null, unbroken(scenario.sentences)),
        steps,
        related(app, scenario),
      ),
    ),
    nextActions(app, now),
  ];
}

/** The texts of a file that puts no condition on them, for a reader who has not finished its steps. */
export function earlyExplanation(app: App, scenario: ScenarioText, parts: LessonParts) {
  const onward = [runAgainButton(app, parts), nextLink(app, scenario), related(app, scenario)];
  return fold("early", t("Show the explanation"), explanation(app, scenario, parts), onward);
}

function inShort(app: App, { scenario, parts, ending }: Finished) {
  const paragraphs = ending.summary.length > 0 || !ending.as_written ? ending.summary : parts.paragraphs;
  if (paragraphs.length > 0) return explanation(app, scenario, { paragraphs, takeaway: ending.takeaway });
  return [unexplained(app, scenario, ending), takeawayLine(ending.takeaway)];
}

/** The two runs' numbers, named by the switches in which they differ. */
function comparison(first: Finished, now: Finished) {
  const name = (own: Finished, other: Finished) =>
    positionOf(own.parts.switches)
      .filter((option) => !positionOf(other.parts.switches).includes(option))
      .join(" · ");
  const [before, after] = [first.ending.figure, now.ending.figure];
  return before && after && comparisonCard({ ...before, name: name(first, now) }, { ...after, name: name(now, first) });
}

/** The first of them is the page's main button. */
function nextActions(app: App, { scenario, parts, ending }: Finished) {
  const actions = app.actions.doneUntil(Infinity).map(({ action }) => action);
  const hasLied = actions.some(
    (it) => typeof it === "object" && "traitor" in it && Object.hasOwn(Object(it.traitor.act), "tell"),
  );
  const again = h(
    "button",
    { type: "button", key: "over", onclick: () => startLessonOver(app) },
    hasLied ? t("Try another lie") : t("Start over"),
  );
  const main = ending.off_path ? again : runAgainButton(app, parts);
  const all = foot(main, nextLink(app, scenario), hasLied && main !== again && again);
  all.firstElementChild?.classList.add("primary");
  return all;
}
