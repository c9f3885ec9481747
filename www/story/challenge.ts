/** The story of a challenge: its rules, the lab's judgment of the run, and hints. It fills the places of a lesson's parts. */

import type { App } from "../app/app.ts";
import { startOver } from "../app/run-again.ts";
import { whereNext } from "../course/next.ts";
import type { Challenge, ScenarioText } from "../netsplit.js";
import { openShare } from "../share/share.ts";
import { h, redraw } from "../ui/dom.ts";
import { icon } from "../ui/icons.ts";
import { t } from "../ui/language.ts";
import { duration, unbroken } from "../ui/words.ts";
import { onward } from "./onward.ts";
import { explanation } from "./outcome.ts";

type Places = { rules: HTMLElement; result: HTMLElement; end: HTMLElement };

export class ChallengeStory {
  /** The number of open hints, by the challenge's task. They stay open when the run restarts. */
  #hints = new Map<string, number>();

  /** @param unfold expands the story when it is collapsed to a strip */
  constructor(
    private readonly app: App,
    private readonly places: Places,
    private readonly unfold: () => void,
  ) {}

  draw(scenario: ScenarioText, challenge: Challenge) {
    const { rules, end } = this.places;
    const { status, actions, changes, may } = challenge;
    const isSolved = status === "solved";
    redraw(rules, [this.app.run.n, isSolved, actions, changes, may], () => [!isSolved && this.#rules(challenge)]);
    this.#drawResult(challenge);
    const shown = this.#hints.get(scenario.question) ?? 0;
    // After a miss, the figures that the goal names tell the reader how close the run came.
    const figures = status === "missed" ? this.app.run.need().measured() : [];
    redraw(end, [this.app.run.n, isSolved, shown, isUnderWay(challenge), challenge.hints, figures, whereNext(this.app)], () => [
      h("button", { type: "button", class: "told", onclick: this.unfold }, isSolved ? t("What happened") : t("Rules and hints")),
      ...figures.map((figure) => h("p", null, unbroken(figure))),
      ...(isSolved ? this.#solved(scenario) : this.#help(scenario, challenge, shown)),
    ]);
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
        [...(hasSwitches ? [t("Set the switches below the picture")] : []), ...may].map((text) => h("li", null, text)),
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

  #drawResult({ status, sentence, actions, actions_max }: Challenge) {
    const { app } = this;
    const { playing } = app.run;
    redraw(this.places.result, [app.run.n, status, sentence, actions, playing], () => {
      if (status === "solved") return [h("li", { class: "done solved" }, icon("tick"), h("b", null, unbroken(sentence)))];
      const [label, press] =
        status !== "open"
          ? [t("Start over"), () => startOver(app)]
          : playing
            ? [t("Stop"), () => app.time.pause()]
            : [t("Run and check"), () => app.time.playUntilStep(0)];
      const button = h(
        "button",
        { type: "button", class: playing && status === "open" ? "" : "primary", key: "step", onclick: press },
        label,
      );
      // The rules, which count the actions, are folded away in a strip.
      const left = actions_max !== null && t("{n} {n|action|actions} left.", { n: actions_max - actions });
      const text =
        status === "open" ? [t("Not solved yet."), left && h("span", { class: "left" }, " ", left)] : unbroken(sentence);
      return [h("li", { class: status, "aria-current": "step" }, h("div", null, h("p", null, text), button))];
    });
  }

  #help(scenario: ScenarioText, challenge: Challenge, shown: number) {
    const { hints } = challenge;
    const reveal = () => {
      this.#hints.set(scenario.question, shown + 1);
      this.draw(scenario, this.app.lab?.challenge() ?? challenge);
      this.places.end.querySelector<HTMLElement>(".hints li:last-child")?.focus();
    };
    const label = t("Show hint {n} of {all}", { n: shown + 1, all: hints.length });
    return [
      shown > 0 &&
        h(
          "ol",
          { class: "hints", "aria-label": t("Hints") },
          hints.slice(0, shown).map((hint) => h("li", { tabindex: -1 }, unbroken(hint))),
        ),
      isUnderWay(challenge) &&
        h("button", { type: "button", class: "quiet", key: "over", onclick: () => startOver(this.app) }, t("Start over")),
      shown < hints.length && h("button", { type: "button", class: "quiet", key: "hint", onclick: reveal }, label),
      onward(this.app, { ...scenario, next: [], sources: [] }),
    ];
  }

  #solved(scenario: ScenarioText) {
    const { app } = this;
    const parts = app.lab?.lessonParts();
    return [
      h("h3", { tabindex: -1 }, t("What happened")),
      parts && explanation(app, scenario, parts, []),
      h(
        "button",
        { type: "button", class: "quiet", key: "share", onclick: () => openShare(app) },
        t("Share your solution as a link"),
      ),
      onward(app, scenario),
    ];
  }
}

/** Whether the reader has acted and the run is not decided yet. Once it is, the main button starts over. */
const isUnderWay = ({ status, actions }: Challenge) => status === "open" && actions > 0;
