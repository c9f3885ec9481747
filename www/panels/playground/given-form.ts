/** `<netsplit-given>`: the text of a starting point, such as given logs. The run follows it, and stays as it is while the text has an error. */

import { html, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import { linkTo } from "../../app/address/address.ts";
import type { App } from "../../app/app.ts";
import { Part } from "../../app/elements/part.ts";
import { replace, restart } from "../../app/run/run-again.ts";
import { t } from "../../base/language.ts";
import { requestFrame, tracked } from "../../base/settled.ts";
import { refusal } from "../../base/words.ts";
import type { Plan } from "../../netsplit.js";
import "../../views/stage/hide-answers.ts";

/** The pause in typing after which the text is read. */
const TYPING_MS = 500;
const ROWS_MIN = 5;
const ROWS_MAX = 10;

/** For each run that was typed, the text with the reader's own layout and comments. It outlives a change of language. */
const typedTexts = new Map<string, string>();

/** Leaves an ordinary playground for its system's example, and saves the reader's run. */
export async function openExample(app: App) {
  const { n, playground } = app.run;
  const tools = await app.wasm.loadTools();
  if (!tools || !playground || n !== app.run.n) return;
  // The open run may live in a small module, which reads no starting points.
  const opened = app.wasm.core?.open({ system: playground.system });
  if (!opened?.ok) return;
  const plan = app.caption.accept(opened.value.givenPlan(opened.value.given()?.example ?? ""));
  opened.value.free();
  if (!plan) return;
  await app.runs.openWithoutAddress({ plan: plan.value });
  requestFrame(() => document.getElementById("given-text")?.focus());
}

class GivenForm extends Part {
  /** The text in the field. */
  #text = "";
  /** The open run's starting point, as the lab writes it. */
  #current = "";
  #error = "";
  #edits = 0;

  setUp() {
    this.on(["open"], () => this.#opened());
    this.#opened();
  }

  #opened() {
    const text = this.app.run.given?.text ?? "";
    if (text !== this.#current) {
      this.#current = text;
      this.#text = typedTexts.get(text) ?? text;
      this.#error = "";
      this.#edits++;
    }
    this.#draw();
  }

  async #readAfterPause({ target }: Event) {
    this.#text = (target as HTMLTextAreaElement).value;
    const edit = ++this.#edits;
    this.#draw();
    await new Promise((done) => setTimeout(done, TYPING_MS));
    if (edit !== this.#edits || !this.isConnected || this.app.run.failure) return;
    const plan = this.app.run.need().givenPlan(this.#text);
    this.#error = plan.ok ? "" : refusal(plan.error);
    if (plan.ok) this.#open(plan.value);
    this.#draw();
  }

  #open(plan: Plan) {
    const { run } = this.app;
    const before = run.need().plan();
    const isSame = plan.design === before.design && JSON.stringify(plan.nodes) === JSON.stringify(before.nodes);
    if (!isSame) openEdited(this.app, plan);
    this.#current = run.given?.text ?? "";
    typedTexts.set(this.#current, this.#text);
  }

  /** The answers are hidden first, so that not even one frame shows them. */
  #askRandomly() {
    const { run, look, caption } = this.app;
    const [seed = 0] = crypto.getRandomValues(new Uint32Array(1));
    const text = caption.accept(run.need().randomGiven(seed))?.value;
    const plan = text ? caption.accept(run.need().givenPlan(text)) : null;
    if (!text || !plan) return;
    look.hideAnswers(true);
    look.select(null);
    this.#edits++;
    this.#text = text;
    this.#error = "";
    this.#open(plan.value);
    this.#draw();
  }

  #toggleFaults() {
    this.toggleAttribute("data-faults");
    this.#draw();
  }

  #draw() {
    const { given, playground, offersLinks } = this.app.run;
    if (!given || !playground) return;
    const rows = Math.min(Math.max(this.#text.split("\n").length, ROWS_MIN), ROWS_MAX);
    render(
      html`
        <label for="given-text">${given.title}</label>
        <p id="given-hint" class="muted">${given.hint}</p>
        <textarea id="given-text" aria-describedby="given-hint given-error" aria-invalid=${this.#error !== ""} rows=${rows}
          spellcheck="false" autocapitalize="off" autocomplete="off" wrap="off" .value=${live(this.#text)}
          @input=${(event: Event) => tracked(this.#readAfterPause(event))}></textarea>
        <p id="given-error" role="status">${this.#error}</p>
        <div class="given-row">
          <button type="button" @click=${() => this.#askRandomly()}>${t("Random question")}</button>
          <netsplit-hide-answers></netsplit-hide-answers>
        </div>
        <div class="given-foot">
          <button type="button" class="quiet" aria-expanded=${this.hasAttribute("data-faults")}
            @click=${() => this.#toggleFaults()}>${t("Faults")}</button>
          <a href=${linkTo(`${playground.system}/play`)} ?hidden=${!offersLinks}>${t("Back to the playground")}</a>
        </div>`,
      this,
    );
  }
}
customElements.define("netsplit-given", GivenForm);

/** Only a run with actions or changed settings is worth saving. The selected server stays selected. */
function openEdited(app: App, plan: Plan) {
  const { look, run, time, actions } = app;
  const node = look.selectedNode;
  const isTouched = actions.doneUntil(Infinity).length > 0 || run.need().changes().length > 0;
  time.pause();
  (isTouched ? restart : replace)(app, plan, "");
  if (!isTouched) app.caption.say("");
  if (node !== null && node < plan.cluster.servers) look.select(`node:${node}`);
}
