/** `<netsplit-setup>`: the playground's size, traffic and main settings, and below them all others. A change starts a clean run, and offers to repeat the reader's actions. */

import { html, nothing, render } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";
import { live } from "lit-html/directives/live.js";
import { Part } from "../../app/elements/part.ts";
import { changePlayground, repeatActions, replayWith } from "../../app/run/run-again.ts";
import { t } from "../../base/language.ts";
import { requestFrame, tracked } from "../../base/settled.ts";
import type { Plan, SetupControl } from "../../netsplit.js";
import { givenForm, panelParts } from "../on-demand.ts";

class Setup extends Part<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson"
> {
  /** The slider that is being dragged, and the option under its thumb. */
  #dragged: { id: string; option: number } | null = null;
  /** The actions that the latest change has dropped, and the serial number of the run that it began. */
  #dropped: { actions: Plan["interventions"]; run: number } | null = null;
  #showsAll = false;

  setUp() {
    this.on(["open", "settings", "branches", "panel"], () => this.#draw());
    this.#draw();
  }

  #draw() {
    const controls = this.app.run.playground?.controls ?? [];
    this.hidden = !this.app.run.hasSetup;
    // A checked radio button that is reused under another name would uncheck the right one.
    const rows = controls.map((control) => keyed(control.id, this.#row(control)));
    render(
      html`
        <details>
          <summary @click=${() => this.#reveal()}>${t("Setup")}</summary>
          <div class="setup-rows"><h3>${t("Changes here start a new run")}</h3>${rows}${this.#repeatButton()}${this.#givenButton()}</div>
          ${this.#allSettings()}
        </details>`,
      this,
    );
  }

  /** An embed has them under Details. So does the page after an old address, or for a single node. */
  #allSettings() {
    if (this.app.look.tab === "settings" || this.closest("[data-embed]")) return nothing;
    return html`
      <details class="setup-all" .open=${this.#showsAll} @toggle=${(event: ToggleEvent) => this.#showAll(event.newState === "open")}>
        <summary>${t("All settings")}</summary>
        ${this.#showsAll && !this.hidden ? html`<netsplit-settings></netsplit-settings>` : nothing}
      </details>`;
  }

  #showAll(isShown: boolean) {
    this.#showsAll = isShown;
    if (isShown) void panelParts.need();
    this.#draw();
  }

  /** The settings unfold at the lower end of a column that may have to scroll. */
  #reveal() {
    requestFrame(() => this.scrollIntoView({ block: "nearest" }));
  }

  /** The dropped actions, until the reader takes new ones. */
  get #repeatable() {
    const isOffered =
      this.#dropped?.run === this.app.run.n && this.app.actions.doneUntil(Infinity).every(({ at_us }) => at_us === 0);
    return isOffered ? (this.#dropped?.actions ?? []) : [];
  }

  #repeatButton() {
    if (this.#repeatable.length === 0) return nothing;
    return html`<button type="button" @click=${() => this.#repeat()}>${t("Repeat my actions")}</button>`;
  }

  #repeat() {
    this.querySelector("summary")?.focus();
    void repeatActions(this.app, this.#repeatable);
  }

  #givenButton() {
    const label = this.app.run.playground?.given;
    if (!label) return nothing;
    return html`<button type="button" @click=${() => tracked(this.#openGiven())}>${label}</button>`;
  }

  async #openGiven() {
    const form = await givenForm.need();
    await form?.openExample(this.app);
  }

  #row(control: SetupControl) {
    const role = control.kind === "choice" ? "radiogroup" : "group";
    return html`
      <div class="setup-row" role=${role} aria-label=${control.label} aria-description=${control.about || nothing}>
        <span aria-hidden="true">${control.label}</span>
        ${this.#input(control)}
      </div>`;
  }

  #input(control: SetupControl) {
    // Under All settings, the reader may have set a value that is not among the options. No step leads on from there.
    if (control.chosen === null && control.kind !== "choice") return this.#list(control);
    if (control.kind === "stepper") return this.#stepper(control);
    if (control.kind === "slider") return this.#slider(control);
    return html`<div class="setup-choice">${control.options.map((_, option) => this.#radio(control, option))}</div>`;
  }

  #radio(control: SetupControl, option: number) {
    return html`
      <label>
        <input type="radio" name="setup-${control.id}" .checked=${live(option === control.chosen)}
          @change=${() => this.#choose(control, option)} />
        <span>${control.options[option]}</span>
      </label>`;
  }

  #stepper(control: SetupControl) {
    const chosen = control.chosen ?? 0;
    return html`
      <div class="setup-stepper">
        ${this.#step(control, chosen - 1, "−", t("Decrease"))}
        <b>${control.value}</b>
        ${this.#step(control, chosen + 1, "+", t("Increase"))}
      </div>`;
  }

  /** At the end of the range the button keeps the focus, which a disabled one would lose. */
  #step(control: SetupControl, option: number, sign: string, name: string) {
    const isBeyond = control.options[option] === undefined;
    return html`
      <button type="button" aria-label=${name} aria-disabled=${isBeyond} @click=${() => this.#choose(control, option)}>${sign}</button>`;
  }

  #slider(control: SetupControl) {
    const option = this.#dragged?.id === control.id ? this.#dragged.option : (control.chosen ?? 0);
    const value = control.options[option];
    return html`
      <input type="range" min="0" max=${control.options.length - 1} .value=${live(String(option))}
        aria-label=${control.label} aria-valuetext=${value}
        @keydown=${keepSliderKeys}
        @input=${(event: Event) => this.#drag(control, optionOf(event))}
        @change=${(event: Event) => this.#choose(control, optionOf(event))} />
      <span class="setup-value" aria-hidden="true">${value}</span>`;
  }

  #list(control: SetupControl) {
    const options = control.options.map((label, option) => html`<option value=${option}>${label}</option>`);
    return html`
      <select aria-label=${control.label} @change=${(event: Event) => this.#choose(control, optionOf(event))}>
        <option value="-1">${control.value}</option>
        ${options}
      </select>`;
  }

  #drag({ id, chosen }: SetupControl, option: number) {
    this.#dragged = option === chosen ? null : { id, option };
    this.#draw();
  }

  #choose(control: SetupControl, option: number) {
    this.#dragged = null;
    if (control.options[option] !== undefined) this.#change(control, option);
    this.#draw();
  }

  #change(control: SetupControl, option: number) {
    const { app } = this;
    const kept = app.caption.accept(app.run.need().playgroundPlan(control.id, option, true))?.value;
    if (!kept) return;
    if (control.keeps_actions) return void replayWith(app, kept, `${control.label}: ${control.options[option]}`);
    // Another size renumbers the nodes that the actions from before an earlier change name.
    const earlier = control.id === "size" ? [] : this.#repeatable;
    changePlayground(app, control, option);
    this.#dropped = { actions: [...earlier, ...kept.interventions], run: app.run.n };
    if (this.#dropped.actions.length > 0) this.#reveal();
  }
}
customElements.define("netsplit-setup", Setup);

const optionOf = ({ target }: Event) => Number((target as HTMLInputElement).value);

/** Elsewhere on the page, these keys move the cursor in time. */
function keepSliderKeys(event: KeyboardEvent) {
  if (/^(Arrow|Home|End)/.test(event.key)) event.stopPropagation();
}
