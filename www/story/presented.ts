/** What remains of the story in presentation mode and in embeds: `<netsplit-question>`, and `<netsplit-step>` below the stage. */

import type { Progress } from "../app/presenter.ts";
import type { LessonParts, ScenarioText } from "../netsplit.js";
import { h, redraw, setText } from "../ui/dom.ts";
import { icon } from "../ui/icons.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { unbroken } from "../ui/words.ts";
import { currentEnding, explanation, runAgainButton, unexplained } from "./outcome.ts";

class Question extends Part {
  setUp() {
    this.on(["open"], () => setText(this, this.app.runs.trace?.name ?? unbroken(this.app.run.scenario?.question ?? "")));
  }
}
customElements.define("netsplit-question", Question);

/** The step that is being performed, and at the end the takeaway. */
class Step extends Part {
  #line = h("p", { role: "status" });
  #buttons = h("div", { class: "row" });
  #explanation = h("div", { class: "step-explanation", role: "region", "aria-label": t("What happened"), tabindex: 0 });

  setUp() {
    this.hidden = true;
    this.append(this.#line, this.#buttons, this.#explanation);
    this.on(["open", "moment", "settings", "search"], () => this.#draw(), { slow: true });
  }

  #draw() {
    const { lab, run, runs, presenter } = this.app;
    const parts = presenter.isOn && !runs.trace && lab?.challenge() === null ? lab.lessonParts() : null;
    const isOver = parts !== null && presenter.isComplete;
    const isSearch = presenter.mayPerform && this.app.searchLesson.isOn;
    this.hidden = !parts || !(isOver || isSearch || (presenter.hasSteps && !this.app.time.isAtLimit));
    this.#explanation.hidden = !isOver || !presenter.explains;
    if (this.hidden || !parts || !run.scenario) return;
    const progress = isSearch ? this.app.searchLesson.progress : presenter.progress;
    this.dataset.state = isOver ? "over" : progress.state;
    if (isOver) this.#drawEnd(run.scenario, parts);
    else this.#drawStep(progress, isSearch ? this.app.searchLesson.steps : run.need().steps());
  }

  #drawStep({ step, state }: Progress, steps: { text: string }[]) {
    const text = unbroken(steps[step]?.text ?? t("Watch how it ends"));
    const place = { n: step + 1, all: steps.length };
    const label = state === "next" ? t("Next:") : step < steps.length && t("Step {n} of {all}:", place);
    const isTicked = state === "done" && (this.app.lab?.story()?.marks[step] ?? "done") === "done";
    redraw(this.#line, [label, text, state], () => [
      isTicked && icon("tick"),
      label && h("span", { class: "muted" }, label, " "),
      text,
      state === "stalled" && h("span", { class: "muted" }, " ", t("The expected result did not come.")),
    ]);
    redraw(this.#buttons, null, () => []);
  }

  #drawEnd(scenario: ScenarioText, parts: LessonParts) {
    const { app } = this;
    const ending = currentEnding(app);
    if (!ending) return;
    const paragraphs = ending.as_written ? parts.paragraphs : ending.summary;
    const text = ending.takeaway || t("The run is complete.");
    redraw(this.#line, text, () => [unbroken(text)]);
    const { explains } = app.presenter;
    const toggle = () => app.presenter.explain(!explains);
    redraw(this.#buttons, [explains, parts.fix, app.run.n], () => [
      h("button", { type: "button", key: "told", "aria-expanded": String(explains), onclick: toggle }, t("What happened")),
      parts.fix !== null && runAgainButton(app, parts),
    ]);
    redraw(this.#explanation, [ending, paragraphs], () =>
      paragraphs.length > 0 ? explanation(app, scenario, { paragraphs, takeaway: "" }) : [unexplained(app, scenario, ending)],
    );
  }
}
customElements.define("netsplit-step", Step);
