/** The ending of a lesson: its answer and short explanation, the rest in folds, and one next action. */

import type { Parts } from "../../app/app.ts";
import { type Finished, firstEnding, firstRunButton, movedSwitches, noteRun } from "../../app/lesson/first-run.ts";
import { startLessonOver } from "../../app/run/run-again.ts";
import { positionOf } from "../../app/run/runs.ts";
import { type Child, h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { LessonParts, ScenarioText } from "../../netsplit.js";
import { fragment } from "../../ui/templates.ts";
import { misbehaviorProof } from "../../views/stage/traitor-facts.ts";
import { answerCard, comparisonCard } from "./answer.ts";
import { type Offer, offerButton } from "./experiment.ts";
import { fold, foot } from "./folds.ts";
import { incidentReport, leftOut } from "./incident.ts";
import { nextLink, playgroundLink, related } from "./onward.ts";
import { explanation, paragraph, runAgainButton, takeawayLine, unexplained } from "./outcome.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

/** The parts of an ending that the story draws or chooses. */
type Given = {
  /** The reader's experiment. */
  above: HTMLElement;
  steps: HTMLElement;
  /** The settings to try, in a lesson without switches. */
  choices: Child;
  /** The offer that leads back to the lesson's path. */
  wayBack: Offer | undefined;
};

export function endingOf(app: App, now: Finished, { above, steps, choices, wayBack }: Given) {
  const { scenario, parts, ending } = now;
  noteRun(app, scenario, parts, ending);
  const first = firstEnding(app, now);
  const convicted = app.lab?.traitors().find((traitor) => traitor.conviction);
  const inFull = [
    ...(ending.as_written && ending.summary.length > 0 ? parts.paragraphs.map(paragraph) : []),
    parts.incident && leftOut(parts.incident),
    convicted && h("div", null, fragment(misbehaviorProof(app, convicted))),
  ];
  // In a short window, the pinned button would cut this paragraph off.
  const hasRoom = matchMedia("(height >= 760px), (width < 960px)").matches;
  return [
    h("h3", { tabindex: -1, class: "hidden" }, t("What happened")),
    above,
    // A borrowed prediction is about the first run.
    (first && comparison(first, now)) || answerCard(parts.is_fix ? { ...scenario, prediction: null } : scenario, ending),
    ...inShort(app, now),
    document.createElement("netsplit-invitation"),
    choices,
    hasRoom && leftOut(parts),
    h(
      "div",
      { class: "folds" },
      playgroundLink(app, scenario),
      !hasRoom && parts.leaves_out !== "" && fold("left-out", t("Limits of the model"), leftOut(parts)),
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
        h("p", { "data-terms": true }, unbroken(scenario.sentences)),
        steps,
        related(app, scenario),
      ),
    ),
    nextActions(app, now, wayBack),
  ];
}

/** The texts of a file that puts no condition on them, for a reader who has not finished its steps. */
export function earlyExplanation(app: App, scenario: ScenarioText, parts: LessonParts) {
  const onward = [runAgainButton(app, parts), nextLink(app, scenario), playgroundLink(app, scenario), related(app, scenario)];
  return fold("early", t("Show the explanation"), explanation(app, scenario, parts), onward);
}

function inShort(app: App, { scenario, parts, ending }: Finished) {
  const paragraphs = ending.summary.length > 0 || !ending.as_written ? ending.summary : parts.paragraphs;
  if (paragraphs.length > 0) return explanation(app, scenario, { paragraphs, takeaway: ending.takeaway });
  return [unexplained(app, scenario, ending), takeawayLine(ending.takeaway)];
}

/** The two runs' results, named by the button of the second run or by the switches in which they differ. */
function comparison(first: Finished, now: Finished) {
  const moved = (own: Finished, other: Finished) => movedSwitches(own.parts, positionOf(other.parts.switches)).join(" · ");
  const [before, after] = now.parts.is_fix ? [t("First run"), first.parts.fix ?? ""] : [moved(first, now), moved(now, first)];
  return comparisonCard({ ...first.ending, name: before }, { ...now.ending, name: after });
}

/** The first of them is the page's main button. */
function nextActions(app: App, now: Finished, wayBack: Offer | undefined) {
  const { scenario, parts, ending } = now;
  const actions = app.actions.doneUntil(Infinity).map(({ action }) => action);
  const hasLied = actions.some(
    (it) => typeof it === "object" && "traitor" in it && Object.hasOwn(Object(it.traitor.act), "tell"),
  );
  const again = h(
    "button",
    { type: "button", key: "over", onclick: () => startLessonOver(app) },
    hasLied ? t("Try another lie") : t("Start over"),
  );
  const main = wayBack
    ? offerButton(wayBack)
    : ending.off_path
      ? again
      : (firstRunButton(app, now) ?? runAgainButton(app, parts));
  const all = foot(main, nextLink(app, scenario), hasLied && main !== again && again);
  all.firstElementChild?.classList.add("primary");
  return all;
}
