/**
 * `<netsplit-welcome>`: what the opening says above its card. A newcomer reads what this is, and after the first fault is offered
 * the walkthrough and the first lesson. A returning student is offered the next lesson.
 */

import { html, nothing, render } from "lit-html";
import { FIRST_LESSON, linkTo } from "../../app/address/address.ts";
import { Part } from "../../app/elements/part.ts";
import { whereNext } from "../../app/progress/next.ts";
import { finishedIds, onProgress } from "../../app/progress/progress.ts";
import { t } from "../../base/language.ts";

/** This outlives the element, which a change of language replaces. An undone fault does not take the offer back. */
let hasSeenFault = false;

class Welcome extends Part<"wasm" | "run"> {
  setUp() {
    this.on(["open", "branches"], () => this.#draw());
    // A famous failure's faults come while it plays.
    this.on(["moment"], () => hasSeenFault || this.#draw(), { slow: true });
    this.whileConnected(() => onProgress(() => this.#draw()));
    this.#draw();
  }

  #draw() {
    const { lab } = this.app;
    if (!lab || !document.documentElement.hasAttribute("data-opening")) return void render(nothing, this);
    hasSeenFault ||= Boolean(lab.faultBoard(null)?.faults.length);
    render(this.#nextLesson() ?? (hasSeenFault ? this.#firstSteps() : this.#sentence()), this);
  }

  #sentence() {
    const system = this.app.run.system?.name ?? "";
    return html`<p><b>${t("Real {system} servers run in this tab.", { system })}</b> ${t("Break them, and see what survives.")}</p>`;
  }

  #firstSteps() {
    const { wasm, run } = this.app;
    const walkthrough = wasm.course.playgrounds.find(({ system }) => system === run.system?.id)?.walkthrough;
    return [walkthrough && link(walkthrough, this.#titleOf(walkthrough)), link(FIRST_LESSON, t("First lesson"))];
  }

  #nextLesson() {
    const next = finishedIds().length > 0 ? whereNext(this.app).next : null;
    return next ? link(next, `${t("Next:")} ${this.#titleOf(next)}`) : null;
  }

  #titleOf(id: string) {
    return this.app.wasm.catalogue.find((card) => card.id === id)?.title ?? id;
  }
}
customElements.define("netsplit-welcome", Welcome);

const link = (id: string, label: string) => html`<a href=${linkTo(id)}>${label}</a>`;
