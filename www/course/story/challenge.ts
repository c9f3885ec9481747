/** The story of a challenge: its rules, the lab's judgment of the run, and hints. It fills the places of a lesson's parts. */

import type { Parts } from "../../app/app.ts";
import { whereNext } from "../../app/progress/next.ts";
import { isShownSolution, offersSolution, showSolution } from "../../app/progress/shown-solution.ts";
import { startOver } from "../../app/run/run-again.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { duration, unbroken } from "../../base/words.ts";
import type { Challenge, ChallengePart, ScenarioText } from "../../netsplit.js";
import { shareParts } from "../../share/on-demand.ts";
import { icon } from "../../ui/icons.ts";
import { fold, foot } from "./folds.ts";
import { hintList } from "./hints.ts";
import { nextLink, related } from "./onward.ts";
import { explanation, takeawayLine } from "./outcome.ts";

type App = Parts<
  | "settings"
  | "frames"
  | "wasm"
  | "run"
  | "caption"
  | "time"
  | "actions"
  | "walk"
  | "look"
  | "address"
  | "runs"
  | "navigation"
  | "code"
  | "searchLesson"
>;

export type Places = { rules: HTMLElement; result: HTMLElement; end: HTMLElement };

export class ChallengeStory {
  /** @param unfold expands the story when it is collapsed to a strip */
  constructor(
    private readonly app: App,
    private readonly places: Places,
    private readonly unfold: () => void,
  ) {}

  /** @param challenge has the status and sentence of the branch's result, if there is one */
  draw(scenario: ScenarioText, challenge: Challenge) {
    const { app, places } = this;
    const { status, sentence, actions, changes, may, parts, hints } = challenge;
    const isOpen = status === "open";
    redraw(places.rules, [app.run.n, isOpen, actions, changes, may, parts], () =>
      isOpen ? [partList(parts), this.#rules(challenge)] : [],
    );
    redraw(places.result, [app.run.n, sentence, isOpen ? [actions, app.run.playing] : parts], () => [
      isOpen
        ? this.#check(challenge)
        : verdict(isShownSolution(app) && status === "solved" ? shownSolution(challenge) : challenge),
    ]);
    redraw(places.end, [app.run.n, sentence, actions, !isOpen && parts, hints, whereNext(app)], () => {
      if (isOpen) return this.#help(scenario, challenge);
      return status === "solved" ? this.#solved(scenario, challenge) : this.#failed(scenario, challenge);
    });
  }

  /** Whether the reader ran the challenge without trying anything. The main button then leads on, or it would only repeat that run. */
  isPassedOver(scenario: ScenarioText, { status, actions, changes }: Challenge) {
    return status === "missed" && actions + changes === 0 && this.#skip(scenario) !== null;
  }

  #rules({ may, actions, actions_max, changes, changes_max, end_us }: Challenge) {
    const hasSwitches = Boolean(this.app.lab?.lessonParts()?.switches.length);
    const limit = (label: string, value: string) => h("div", null, h("dt", null, label), h("dd", null, unbroken(value)));
    const used = (n: number, all: number) => t("{n} of {all}", { n, all });
    return h(
      "section",
      { class: "challenge-rules", "aria-label": t("Rules of the challenge") },
      h("h3", null, t("You may")),
      h(
        "ul",
        null,
        [...(hasSwitches ? [t("Set the switches")] : []), ...may].map((text) => h("li", null, text)),
      ),
      h(
        "dl",
        null,
        changes_max !== null && limit(t("Switches moved"), used(changes, changes_max)),
        actions_max !== null && limit(t("Actions"), used(actions, actions_max)),
        limit(t("Time limit"), duration(end_us)),
      ),
    );
  }

  #check({ actions, actions_max }: Challenge) {
    const { time, run } = this.app;
    const button = run.playing
      ? h("button", { type: "button", key: "step", onclick: () => time.pause() }, t("Stop"))
      : h("button", { type: "button", class: "primary", key: "step", onclick: () => time.playUntilStep(0) }, t("Run and check"));
    // The rules, which count the actions, are folded away in a strip.
    const left = actions_max !== null && t("{n} {n|action|actions} left.", { n: actions_max - actions });
    const text = h("p", null, t("Not solved yet."), left && h("span", { class: "left" }, " ", left));
    return h("li", { class: "open", "aria-current": "step" }, h("div", null, text, button));
  }

  #help(scenario: ScenarioText, { hints, actions }: Challenge) {
    return [
      this.#told(t("Rules and hints")),
      this.#hints(scenario, hints),
      actions > 0 && this.#startOver("quiet", t("Start over")),
      this.#skip(scenario),
    ];
  }

  /** The style sheet shows the button only while all hints are open. */
  #hints(scenario: ScenarioText, hints: string[]) {
    const list = hintList(scenario, hints);
    if (list && offersSolution(this.app) && !isShownSolution(this.app))
      list.append(h("button", { type: "button", key: "solution", onclick: () => showSolution(this.app) }, t("Show a solution")));
    return list;
  }

  #failed(scenario: ScenarioText, challenge: Challenge) {
    const { parts, hints } = challenge;
    return [
      this.#told(parts.length > 0 ? t("Result and hints") : t("Rules and hints")),
      ...outcome(parts),
      h("div", { class: "folds" }, this.#hints(scenario, hints), this.#setup(scenario, challenge)),
      this.isPassedOver(scenario, challenge)
        ? foot(this.#skip(scenario), this.#startOver("", t("Try again")))
        : foot(this.#startOver("primary", t("Try again")), this.#skip(scenario)),
    ];
  }

  #solved(scenario: ScenarioText, challenge: Challenge) {
    const { app } = this;
    const { paragraphs = [], takeaway = "" } = app.lab?.lessonParts() ?? {};
    const inFull = explanation(app, scenario, { paragraphs, takeaway: "" });
    const isFolded = challenge.parts.length > 0 && paragraphs.length > 0;
    const share = h(
      "button",
      { type: "button", key: "share", onclick: () => shareParts.use(({ openShare }) => openShare(app)) },
      t("Share your solution as a link"),
    );
    const afresh = () => app.navigation.visit(scenario.id);
    const tryIt = h("button", { type: "button", key: "over", onclick: afresh }, t("Try it yourself"));
    return [
      this.#told(t("What happened")),
      ...outcome(challenge.parts),
      !isFolded && inFull,
      takeawayLine(takeaway),
      h(
        "div",
        { class: "folds" },
        isFolded && fold("in-full", t("What happened, in full"), inFull),
        this.#setup(scenario, challenge),
      ),
      foot(nextLink(app, scenario), isShownSolution(app) ? tryIt : share),
    ];
  }

  #setup(scenario: ScenarioText, challenge: Challenge) {
    const about = h("p", null, unbroken(scenario.sentences));
    return fold("rules", t("Setup, rules and sources"), about, this.#rules(challenge), related(this.app, scenario));
  }

  #told(label: string) {
    return h("button", { type: "button", class: "told", key: "told", onclick: this.unfold }, label);
  }

  #startOver(kind: string, label: string) {
    return h("button", { type: "button", class: kind, key: "over", onclick: () => startOver(this.app) }, label);
  }

  #skip(scenario: ScenarioText) {
    return nextLink(this.app, scenario, t("Skip to:"));
  }
}

const shownSolution = (challenge: Challenge) => ({
  ...challenge,
  sentence: t("This is one solution. It does not count as yours."),
});

/** The result in one line. A strip, which has no room for the list of parts, adds the first reason for a miss. */
function verdict({ status, sentence, parts }: Challenge) {
  const missed = parts.filter(({ met }) => !met);
  const first = status === "missed" && missed[0];
  const count = t("{n} of {all} parts met", { n: parts.length - missed.length, all: parts.length });
  return h(
    "li",
    { class: `decided ${status}`, "aria-current": "step" },
    h("b", null, first ? t("Not solved") : unbroken(sentence)),
    parts.length > 1 && h("span", null, count),
    first && h("p", null, unbroken(first.reason)),
  );
}

/** The heading takes the focus when the attempt ends. */
const outcome = (parts: ChallengePart[]) => [h("h3", { tabindex: -1, class: "hidden" }, t("What happened")), partList(parts)];

const partList = (parts: ChallengePart[]) =>
  parts.length > 0 && h("ul", { class: "goal-parts", "aria-label": t("Parts of the goal") }, parts.map(partItem));

function partItem({ text, met, figure, figure_label, reason }: ChallengePart) {
  const mark =
    met === null
      ? h("span", { class: "part-mark" })
      : h("span", { class: "part-mark", role: "img", "aria-label": met ? t("Met") : t("Not met") }, icon(met ? "tick" : "close"));
  return h(
    "li",
    { class: met === null ? "undecided" : met ? "met" : "unmet" },
    mark,
    h("b", null, unbroken(text)),
    figure !== "" && h("p", { class: "decisive" }, h("b", null, unbroken(figure)), " ", unbroken(figure_label)),
    reason !== "" && h("p", null, unbroken(reason)),
  );
}
