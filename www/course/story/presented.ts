/** What remains of the story in presentation mode and in embeds: the question, the current step and the takeaway. */

import type { Parts } from "../../app/app.ts";
import { Part } from "../../app/elements/part.ts";
import { currentEnding } from "../../app/lesson/ending.ts";
import { isPredictionDue } from "../../app/lesson/prediction.ts";
import { famousFailureOf } from "../../app/run/famous-failure.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Ending, LessonParts, ScenarioText, StepProgress } from "../../netsplit.js";
import { tighten } from "../../ui/fit.ts";
import { icon } from "../../ui/icons.ts";
import { currentExperiment, type Offered, offerButton, presentOutcome } from "./experiment.ts";
import { leftOut } from "./incident.ts";
import { explanation, runAgainButton, unexplained } from "./outcome.ts";

type App = Parts<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "presenter" | "look" | "runs" | "navigation" | "searchLesson"
>;

class Question extends Part<keyof App> {
  setUp() {
    this.on(["open", "moment", "settings"], () => this.#draw(), { slow: true });
    this.on(["open", "settings"], () => this.#fit());
    this.onWindow("resize", () => this.#fit());
  }

  #draw() {
    const asked = this.#prediction;
    const text = asked?.question ?? this.#text;
    const answers = asked?.answers.map((answer) => h("li", null, answer));
    if (redraw(this, [text, asked], () => [text, answers && h("ol", null, answers)])) this.#fit();
  }

  /** The prediction that joins or replaces the lesson's question until its step is performed. */
  get #prediction() {
    const { presenter, run, runs } = this.app;
    const prediction = run.scenario?.prediction;
    const parts = presenter.asksClass && !runs.trace && isPredictionDue(this.app) && run.lab?.lessonParts();
    if (!prediction || !parts) return null;
    // At the opening, the class has yet to read the question that the prediction refers to.
    const lead = parts.asks_after === 0 ? this.#text : "";
    return {
      question: `${lead} ${unbroken(prediction.question)}`.trim(),
      answers: parts.answer_order.map((n) => unbroken(prediction.answers[n] ?? "")),
    };
  }

  get #text() {
    const { run, runs } = this.app;
    if (runs.trace) return runs.trace.name;
    return unbroken(famousFailureOf(run)?.question ?? run.playground?.title ?? run.scenario?.question ?? "");
  }

  #fit() {
    tighten(this, () => this.offsetHeight > (this.parentElement?.clientHeight ?? 0));
  }
}
customElements.define("netsplit-question", Question);

/** Whether the cursor rests on a lesson's ending. */
function isAtEnding(app: App) {
  const ending = app.run.playing || app.runs.trace || !app.run.traits.hasStepLine ? null : currentEnding(app);
  return ending !== null && (app.searchLesson.isOn || app.lab?.cursor().event === ending.event);
}

export const takeawayOf = (ending: Ending | null) => (ending ? unbroken(ending.takeaway || ending.measured) : "");

/** The step that is being performed, and at the end the takeaway. */
class Step extends Part<keyof App> {
  #line = h("p", { role: "status" });
  #buttons = h("div", { class: "row" });
  #explanation = h("div", { class: "step-explanation", role: "region", "aria-label": t("What happened"), tabindex: 0 });
  /** The caption with which the cursor reached the ending. */
  #finalCaption: string | null = null;

  setUp() {
    this.hidden = true;
    this.append(this.#line, this.#buttons, this.#explanation);
    this.on(["open", "moment", "settings", "search", "caption"], () => this.#draw(), { slow: true });
  }

  #draw() {
    const { lab, run, runs, presenter } = this.app;
    const hasLine = run.traits.hasStepLine && !run.hidesAnswers;
    const parts = presenter.isOn && !runs.trace && lab && hasLine ? lab.lessonParts() : null;
    const isOver = parts !== null && presenter.isComplete;
    const isSearch = presenter.mayPerform && this.app.searchLesson.isOn;
    this.hidden = !parts || !(isOver || isSearch || (presenter.hasSteps && !this.app.time.isAtLimit));
    this.#markEnding((isOver || this.closest("[data-embed]") !== null) && isAtEnding(this.app));
    this.#explanation.hidden = !isOver || !presenter.explains;
    if (this.hidden || !parts || !run.scenario) return;
    const progress = isSearch ? this.app.searchLesson.progress : presenter.progress;
    this.dataset.state = isOver ? "over" : progress.state;
    const experiment = currentExperiment(this.app);
    // Only these have a result to tell: a step that is stuck, and actions after the ending.
    const isTold = Boolean(experiment?.measured) && (isOver || !run.playing);
    if (isTold) this.dataset.state = "experiment";
    if (experiment && isTold) this.#drawExperiment(experiment);
    else if (isOver) this.#drawEnd(run.scenario, parts, experiment);
    else this.#drawStep(progress, isSearch ? this.app.searchLesson.steps : run.need().steps(), experiment);
  }

  /** Lets the takeaway replace the caption, until that has a new message for the reader, such as a refusal. */
  #markEnding(isThere: boolean) {
    const { text, event, verdict } = this.app.caption.current;
    this.#finalCaption = isThere ? (this.#finalCaption ?? text) : null;
    const hasMessage = text !== this.#finalCaption && !event && !verdict;
    this.closest("netsplit-lab")?.toggleAttribute("data-at-ending", isThere && !hasMessage);
  }

  get #keyHint() {
    return this.app.settings.values.present ? t("Page Down:") : null;
  }

  #drawStep({ step, state }: StepProgress, steps: { text: string }[], experiment: Offered | null) {
    const text = unbroken(steps[step]?.text ?? t("Watch how it ends"));
    const place = { n: step + 1, all: steps.length };
    const label = state === "next" ? (this.#keyHint ?? t("Next:")) : step < steps.length && t("Step {n} of {all}:", place);
    const isTicked = state === "done" && (this.app.lab?.story()?.marks[step] ?? "done") === "done";
    // A lecturer's own action needs no mention.
    const extra = experiment && !this.app.settings.values.present && unbroken(experiment.text);
    redraw(this.#line, [extra, label, text, state], () => [
      extra && h("b", null, extra, " "),
      isTicked && icon("tick"),
      label && h("span", { class: "muted" }, label, " "),
      text,
      state === "stalled" && h("span", { class: "muted" }, " ", t("The expected result did not come.")),
    ]);
    redraw(this.#buttons, null, () => []);
  }

  /** The caption has the result of a step that is stuck. */
  #drawExperiment(experiment: Offered) {
    const { text, after_ending, offers } = experiment;
    const line = unbroken(after_ending ? presentOutcome(this.app, experiment) : text);
    redraw(this.#line, line, () => [line]);
    redraw(this.#buttons, [offers[0], this.app.run.n], () => offers.slice(0, 1).map(offerButton));
  }

  #drawEnd(scenario: ScenarioText, parts: LessonParts, experiment: Offered | null) {
    const { app } = this;
    const ending = currentEnding(app);
    if (!ending) return;
    const paragraphs = ending.as_written ? parts.paragraphs : ending.summary;
    const wayBack = ending.off_path ? experiment?.offers.find(({ key }) => key === "rewind") : undefined;
    const text = experiment && ending.off_path ? unbroken(`${experiment.text} ${ending.measured}`) : takeawayOf(ending);
    redraw(this.#line, text, () => [text]);
    const { explains } = app.presenter;
    const toggle = () => app.presenter.explain(!explains);
    const hint = !explains && this.#keyHint && h("span", { "aria-hidden": "true" }, this.#keyHint);
    redraw(this.#buttons, [explains, parts.fix, wayBack, app.run.n], () => [
      h("button", { type: "button", key: "told", "aria-expanded": String(explains), onclick: toggle }, hint, t("What happened")),
      wayBack ? offerButton(wayBack) : parts.fix !== null && runAgainButton(app, parts),
    ]);
    redraw(this.#explanation, [ending, paragraphs], () =>
      paragraphs.length > 0
        ? [...explanation(app, scenario, { paragraphs, takeaway: "" }), leftOut(parts)]
        : [unexplained(app, scenario, ending)],
    );
    if (!app.run.playing) tighten(this, () => this.#line.offsetHeight > this.#room);
  }

  /** The takeaway's greatest height, in pixels. The largest type is only for a single line. */
  get #room() {
    return this.clientHeight * (this.classList.contains("tight") ? 1 : 2 / 3);
  }
}
customElements.define("netsplit-step", Step);
