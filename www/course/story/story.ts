/**
 * `<netsplit-story>`: the scenario's question, steps and outcome. The lab judges the steps, as in `netsplit verify`. The
 * next step is the page's only primary button.
 */

import { showsOpening } from "../../app/address/address-bar.ts";
import { Part } from "../../app/elements/part.ts";
import type { FoundRun } from "../../app/explorer/explorer.ts";
import { currentEnding } from "../../app/lesson/ending.ts";
import { askingOf, noteRun, withSetup } from "../../app/lesson/first-run.ts";
import { answerTo, isPredictionDue, saveAnswer } from "../../app/lesson/prediction.ts";
import { whereNext } from "../../app/progress/next.ts";
import { onProgress } from "../../app/progress/progress.ts";
import { startLessonOver } from "../../app/run/run-again.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Challenge, Ending, LessonParts, ScenarioText, StepMark } from "../../netsplit.js";
import { tighten } from "../../ui/fit.ts";
import { drawChoices } from "../../views/two-runs/featured.ts";
import { ChallengeStory } from "./challenge.ts";
import { earlyExplanation, endingOf } from "./ending.ts";
import { currentExperiment, drawAboveEnding, type Offered } from "./experiment.ts";
import { drawFoundStory, foundHead } from "./found-run.ts";
import { incidentReport } from "./incident.ts";
import { predictionForm } from "./prediction-form.ts";
import { type Move, noteOn, stepItems } from "./steps.ts";

/** The space above and below the current step together, in pixels. */
const STEP_MARGINS = 16;

class Story extends Part<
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
  | "explorer"
  | "searchLesson"
> {
  #head = h("div", { class: "story-head" });
  #guess = h("div", { class: "story-guess" });
  #steps = h("ol", { class: "steps" });
  #end = h("div", { class: "story-end" });
  #places = { rules: this.#guess, result: this.#steps, end: this.#end };
  #choices = h("div", { class: "story-choices" });
  #aboveEnding = h("div", { class: "story-experiment" });
  #parts: LessonParts | null = null;
  /** The open run's texts, with the lesson's setup if the reader still needs it. */
  #scenario: ScenarioText | null = null;
  #challenge: ChallengeStory | null = null;
  #title = "";
  /** Tells screen readers that the goal is met, or that a step waits or is stuck. */
  #said = h("p", { role: "status", class: "hidden" });
  /** Whether the story was unfolded for an incident's report, and not by the reader. */
  #showsReport = false;

  setUp() {
    if (!showsOpening()) this.replaceChildren();
    this.append(this.#head, this.#guess, this.#steps, this.#end, this.#said);
    this.on(["open"], () => this.#opened());
    this.on(["open", "moment", "search"], () => this.#draw(), { slow: true });
    this.onWindow("resize", () => this.#fit());
    this.whileConnected(() => onProgress(() => this.app.changed("moment")));
  }

  #opened() {
    const { scenario } = this.app.run;
    if (!scenario || !this.app.lab) return;
    this.#parts = this.app.lab.lessonParts();
    if (this.#parts) noteRun(this.app, scenario, this.#parts, null);
    this.#scenario = this.#parts ? withSetup(this.app, scenario, this.#parts) : scenario;
    this.querySelector(".opening-story")?.remove();
    // After following a link in the previous story, focus the new story's heading.
    const focused = this.contains(document.activeElement);
    const other = scenario.title !== this.#title;
    this.#title = scenario.title;
    const incident = this.#parts?.incident;
    this.#drawHead(this.#scenario);
    if (focused && other) this.#head.querySelector("h2")?.focus();
    // A strip would hide the report, so it stays unfolded until the first step.
    const isUnread = incident && other && !this.#parts?.is_fix && !this.app.lab.steps()[0]?.done;
    this.#showsReport = Boolean(isUnread) && !this.closest("[data-embed]");
    this.#setUnfolded(this.#showsReport);
  }

  /** A search's result names its violation. */
  get #found() {
    return this.app.look.hidesAnswers ? null : this.app.explorer.found;
  }

  #drawHead(scenario: ScenarioText) {
    const found = this.#found;
    const { question, sentences } = found ? foundHead(found) : scenario;
    const incident = !found && !this.#parts?.is_fix && this.#parts?.incident;
    const isUnfolded = String(this.hasAttribute("data-unfolded"));
    if (this.#head.dataset.question !== question) this.#head.dataset.question = question;
    redraw(this.#head, [question, sentences, incident], () => [
      h(
        "h2",
        { tabindex: -1 },
        h(
          "button",
          { type: "button", class: "unfold", "aria-expanded": isUnfolded, onclick: () => this.#unfold() },
          unbroken(question),
          this.closest("[data-embed]") && [" ", h("small", null, t("Setup"))],
        ),
        h("span", { class: "question" }, unbroken(question)),
      ),
      incident && incidentReport(incident),
      h("p", { "data-terms": true }, unbroken(sentences)),
    ]);
  }

  #unfold() {
    const open = !this.hasAttribute("data-unfolded");
    this.#showsReport = false;
    this.#setUnfolded(open);
    // A phone needs the header's room for the explanation and the picture.
    if (open && this.hasAttribute("data-over")) scrollBy(0, this.getBoundingClientRect().top);
    if (!open || !document.activeElement?.matches(".told, body")) return;
    // The rules of a challenge stand above its hints, and may not fit with them.
    if (this.#guess.querySelector(".challenge-rules")) this.querySelector<HTMLElement>(".unfold")?.focus();
    else this.#toEnd();
  }

  #setUnfolded(open: boolean) {
    this.toggleAttribute("data-unfolded", open);
    this.querySelector(".unfold")?.setAttribute("aria-expanded", String(open));
  }

  #draw() {
    const [{ lab }, scenario] = [this.app, this.#scenario];
    if (!lab || !scenario) return;
    this.#drawHead(scenario);
    const found = this.#found;
    // The workbench has the task of a run with a program, and needs the room.
    const isInWorkbench = this.app.run.program !== null && scenario.steps.length === 0 && !lab.challenge();
    const isReplaced = this.app.run.traits.panel !== "story" && !found;
    this.hidden = isInWorkbench || isReplaced;
    const ending = found || this.hidden ? null : currentEnding(this.app);
    this.toggleAttribute("data-over", ending !== null);
    // An ending takes the steps into a fold.
    if (!ending && this.#steps.parentNode !== this) this.#end.before(this.#steps);
    const challenge = lab.challenge();
    if (challenge) return this.#drawChallenge(scenario, { ...challenge, ...challenge.result });
    this.removeAttribute("data-challenge");
    this.removeAttribute("data-only-switches");
    if (this.hidden) return void redraw(this.#end, null, () => []);
    if (found) return this.#drawFound(scenario, found);
    const focused = this.contains(document.activeElement);
    const pressed = document.activeElement?.matches("[data-key=step]");
    const wasInEnding = this.#end.contains(document.activeElement);
    const { texts, marks, move } = this.#progress(scenario);
    const experiment = currentExperiment(this.app);
    const inStep = ending ? null : experiment;
    const advanced = redraw(this.#steps, [texts, marks, move, inStep, inStep && this.app.run.n], () =>
      stepItems(texts, marks, move, inStep, () => this.#press(marks.length, move)),
    );
    const isNewGuess = this.#drawGuess(scenario, ending ? null : marks.length);
    const isAtStart = texts.length > 0 && marks.length === 0 && this.app.actions.doneUntil(Infinity).length === 0;
    const asksMidway = marks.length > 0 && isPredictionDue(this.app);
    this.toggleAttribute("data-asking", isAtStart || asksMidway);
    this.toggleAttribute("data-midway", asksMidway);
    this.#drawEnd(scenario, ending, experiment);
    const asked = asksMidway ? `${t("Make a prediction")}: ${scenario.prediction?.question}` : "";
    const note = `${inStep?.text ?? ""} ${noteOn(move)} ${asked}`.trim();
    setText(this.#said, ending ? t('The scenario is complete. See "What happened" for the explanation.') : note);
    // The focused button disappears after the last step.
    const step = this.#steps.querySelector<HTMLElement>("[data-key=step]");
    const lost = pressed ? !step : focused && document.activeElement === document.body;
    if (lost && ending) this.#toEnd();
    else if (lost || wasInEnding) step?.focus();
    if (advanced || isNewGuess) this.#fit();
    if (advanced && step && marks.length > 0) this.#reveal(step);
    if (advanced && asksMidway) this.#revealGuess();
  }

  #progress(scenario: ScenarioText): { texts: string[]; marks: StepMark[]; move: Move } {
    const { searchLesson, time, run, actions } = this.app;
    if (searchLesson.isOn) {
      const { steps, isComplete, isSearching } = searchLesson;
      const move = isComplete ? "end" : isSearching ? "stop" : "act";
      return { texts: steps.map(({ text }) => text), marks: steps.filter(({ done }) => done).map(() => "done"), move };
    }
    const { marks = [], next = "play" } = run.need().story() ?? {};
    const special: Partial<Record<Move, Move | false>> = {
      act: time.isHeld && "held",
      back: !actions.due?.is_late && "act",
      play: run.playing && time.watched !== null && "stop",
    };
    // A made lesson names a step without an action after its outcome, which would answer the question.
    const isAsking = run.hidesAnswers || (scenario.prediction && marks.length === 0);
    const secret = run.isMadeLesson && isAsking ? run.need().steps() : [];
    const texts = scenario.steps.map((text, n) => (n > 0 && secret[n] && !secret[n].action ? t("Watch what happens") : text));
    return { texts, marks, move: special[next] || next };
  }

  #press(step: number, move: Move) {
    const { app } = this;
    if (this.#showsReport) this.#unfold();
    if (app.searchLesson.isOn) app.searchLesson.press();
    else if (move === "stop") app.time.pause();
    else if (move === "stuck") this.#getUnstuck();
    else app.actions.press({ step });
  }

  #getUnstuck() {
    const offer = currentExperiment(this.app)?.offers[0];
    if (offer) offer.take();
    else startLessonOver(this.app);
  }

  #drawFound(scenario: ScenarioText, found: FoundRun) {
    this.removeAttribute("data-asking");
    this.#drawGuess(scenario, null);
    setText(this.#said, "");
    const step = drawFoundStory(this.app, found, { steps: this.#steps, end: this.#end }) && this.#steps.querySelector("button");
    if (step) this.#reveal(step);
  }

  #drawChallenge(scenario: ScenarioText, challenge: Challenge) {
    const isSolved = challenge.status === "solved";
    const isOver = challenge.status !== "open";
    const wasPressed = document.activeElement?.matches("[data-key=step]");
    const wasRestarted = document.activeElement?.matches("[data-key=over]");
    this.#challenge ??= new ChallengeStory(this.app, this.#places, () => this.#unfold());
    this.#challenge.draw(scenario, challenge);
    this.dataset.challenge = challenge.may.length > 0 || isSolved ? "actions" : "switches";
    this.toggleAttribute("data-only-switches", challenge.may.length === 0);
    this.removeAttribute("data-asking");
    this.removeAttribute("data-predicts");
    this.#head.querySelector("p")?.toggleAttribute("hidden", isOver);
    const leadsOn = isSolved || this.#challenge.isPassedOver(scenario, challenge);
    for (const on of this.#end.querySelectorAll(".told, .next")) on.classList.toggle("primary", leadsOn);
    setText(this.#said, isOver ? challenge.sentence : "");
    if (isOver && wasPressed) this.#toEnd();
    // The button that starts over disappears, and the focus would land on the one that gives a hint away.
    if (wasRestarted && !this.#end.querySelector("[data-key=over]")) this.#steps.querySelector("button")?.focus();
  }

  /** A long setup gets smaller type, so that the pinned step does not cover the answers. */
  #fit() {
    const step = this.#steps.querySelector<HTMLElement>("[aria-current]");
    const end = () => Math.max(...[this.#head, this.#guess].map((each) => each.getBoundingClientRect().bottom));
    const bottom = () => end() + this.scrollTop + (step?.offsetHeight ?? 0) + STEP_MARGINS;
    tighten(this, () => this.scrollHeight > this.clientHeight && bottom() > this.getBoundingClientRect().bottom);
  }

  /** Scrolls down to a step's place in the list, where it is not pinned. `scrollIntoView` would also scroll the page. */
  #reveal(step: HTMLElement) {
    const item = step.closest("li") ?? step;
    const top = item.previousElementSibling?.getBoundingClientRect().bottom ?? item.getBoundingClientRect().top;
    const hidden = top + item.offsetHeight + step.offsetHeight - this.getBoundingClientRect().bottom;
    if (hidden > 0) this.scrollTop += hidden;
  }

  /** The choices leave the page during a replay, and lose the focus. */
  #focusChoice() {
    this.#draw();
    const chosen = this.#choices.querySelector<HTMLElement>("[aria-pressed=true]");
    if (chosen?.checkVisibility()) chosen.focus();
    else this.#toEnd();
  }

  #toEnd() {
    const [strip, heading] = this.#end.querySelectorAll(".told, h3") as NodeListOf<HTMLElement>;
    (strip?.checkVisibility() ? strip : heading)?.focus();
    this.scrollTop = 0;
  }

  /** @param stepsOver null once the lesson has ended */
  #drawGuess(scenario: ScenarioText, stepsOver: number | null) {
    const asking = this.#parts && askingOf(this.app, scenario, this.#parts);
    const prediction = asking && stepsOver !== null && stepsOver >= asking.asks_after ? scenario.prediction : null;
    this.toggleAttribute("data-predicts", Boolean(prediction));
    const choose = (answer: number) => saveAnswer(scenario, answer);
    return redraw(this.#guess, [prediction, this.app.run.n], () => [
      asking && prediction && predictionForm(prediction, asking.answer_order, answerTo(scenario), choose),
    ]);
  }

  /** Scrolls back to a prediction that the finished steps have pushed out of view. The open step stays pinned. */
  #revealGuess() {
    const hidden = this.getBoundingClientRect().top + STEP_MARGINS - this.#guess.getBoundingClientRect().top;
    if (hidden > 0) this.scrollTop -= hidden;
  }

  #drawEnd(scenario: ScenarioText, ending: Ending | null, experiment: Offered | null) {
    const [app, parts] = [this.app, this.#parts];
    // The ending has the introduction in a fold, but changed settings stay in view.
    const isChanged = ending && !ending.as_written && ending.result === null && app.lab?.changes().some(({ rule }) => !rule);
    this.#head.querySelector("p")?.toggleAttribute("hidden", ending !== null && !isChanged);
    if (!ending || !parts) {
      const isOffered = parts?.has_condition === false && Boolean(app.lab?.steps()[0]?.done) && app.lab?.changes().length === 0;
      return void redraw(this.#end, isOffered && app.run.n, () => [isOffered && earlyExplanation(app, scenario, parts)]);
    }
    const choices = parts.switches.length === 0 && this.#choices;
    if (choices) drawChoices(app, choices, () => this.#focusChoice());
    const proofs = app.lab?.traitors().map(({ conviction }) => conviction);
    const offers = experiment?.offers ?? [];
    const wayBack = ending.off_path ? offers.find(({ key }) => key === "rewind") : undefined;
    drawAboveEnding(
      app,
      this.#aboveEnding,
      experiment,
      offers.filter((offer) => offer !== wayBack),
      ending.at_us,
    );
    const drawn = redraw(this.#end, [ending, proofs, wayBack, whereNext(app), app.run.n], () => [
      // Expands the story when it is collapsed to a strip.
      h("button", { type: "button", class: "told primary", onclick: () => this.#unfold() }, t("What happened")),
      ...endingOf(app, { scenario, parts, ending }, { above: this.#aboveEnding, steps: this.#steps, choices, wayBack }),
    ]);
    if (drawn) this.scrollTop = 0;
  }
}
customElements.define("netsplit-story", Story);
