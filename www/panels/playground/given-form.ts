/** `<netsplit-given>`: the text of a starting point, such as given logs. The run follows it, and stays as it is while the text has an error. */

import { html, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import { linkTo } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { Part } from "../../app/elements/part.ts";
import { markOutdated } from "../../app/run/given.ts";
import { replace, restart } from "../../app/run/run-again.ts";
import { Draft } from "../../base/draft.ts";
import { t } from "../../base/language.ts";
import { requestFrame, tracked } from "../../base/settled.ts";
import { refusal } from "../../base/words.ts";
import type { Plan } from "../../netsplit.js";
import { RestoreText } from "../../ui/restore-text.ts";
import "../../views/stage/hide-answers.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

/** The pause in typing after which the text is read. */
const TYPING_MS = 500;
const ROWS_MIN = 5;
const ROWS_MAX = 10;

/** Its `text` has the reader's own layout, comments and errors. `run` is the starting point that was open beside it. */
const draftOf = (system: string) => new Draft(`given ${system}`);

/** Leaves an ordinary playground for the question that the reader typed last, or else the example. It saves the reader's run. */
export async function openExample(app: App) {
  const { n, playground } = app.run;
  const tools = await app.wasm.loadTools();
  if (!tools || !playground || n !== app.run.n) return;
  // The open run may live in a small module, which reads no starting points.
  const opened = app.wasm.instance?.open({ system: playground.system });
  if (!opened?.ok) return;
  const example = opened.value.given()?.example ?? "";
  const typed = opened.value.givenPlan(draftOf(playground.system).texts.run ?? example);
  const plan = app.caption.accept(typed.ok ? typed : opened.value.givenPlan(example));
  opened.value.free();
  if (!plan) return;
  await app.runs.openWithoutAddress({ plan: plan.value });
  requestFrame(() => document.getElementById("given-text")?.focus());
}

class GivenForm extends Part<keyof App> {
  /** The text in the field. */
  #text = "";
  /** The open run's starting point, as the lab writes it. */
  #current = "";
  #error = "";
  #edits = 0;
  #draft: Draft | null = null;
  #restorer = new RestoreText(() => this.#showRestored());

  setUp() {
    this.addEventListener("keydown", this.#restorer.undoByKey);
    this.on(["open"], () => this.#opened());
    this.#opened();
  }

  #opened() {
    const { given, playground } = this.app.run;
    if (!given || !playground) return;
    const question = given.text ?? "";
    if (!this.#draft || question !== this.#current) this.#showQuestion(playground.system, question);
    markOutdated(this.app, this.#error !== "");
    this.#draw();
  }

  /** Shows a question that was opened by other means than this form, as it was typed if it is the draft's. */
  #showQuestion(system: string, question: string) {
    const draft = draftOf(system);
    this.#draft = draft;
    this.#restorer.follow(draft);
    if (draft.texts.run !== question) this.#restorer.replace();
    this.#current = question;
    this.#text = draft.texts.text ?? question;
    this.#error = "";
    this.#edits++;
    // The tab may have closed before the last keys were read.
    if (this.#text !== question) void tracked(this.#readAfterPause(0));
  }

  #type({ target }: Event) {
    this.#text = (target as HTMLTextAreaElement).value;
    this.#draft?.set("text", this.#text);
    this.#draft?.set("run", this.#current);
    this.#draw();
    void tracked(this.#readAfterPause(TYPING_MS));
  }

  #showRestored() {
    this.#text = this.#draft?.texts.text ?? this.#current;
    this.#edits++;
    this.#read();
    this.querySelector("textarea")?.focus();
  }

  async #readAfterPause(ms: number) {
    const edit = ++this.#edits;
    await new Promise((done) => setTimeout(done, ms));
    if (edit === this.#edits && this.isConnected && !this.app.run.failure) this.#read();
  }

  #read() {
    const plan = this.app.run.need().givenPlan(this.#text);
    this.#error = plan.ok ? "" : refusal(plan.error);
    markOutdated(this.app, !plan.ok);
    if (plan.ok) this.#open(plan.value);
    this.#draft?.set("run", this.#current);
    this.#draw();
  }

  #open(plan: Plan) {
    const { run } = this.app;
    const before = run.need().plan();
    const isSame = plan.design === before.design && JSON.stringify(plan.nodes) === JSON.stringify(before.nodes);
    if (!isSame) openEdited(this.app, plan);
    this.#current = run.given?.text ?? "";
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
    this.#restorer.replace();
    this.#edits++;
    this.#text = text;
    this.#error = "";
    markOutdated(this.app, false);
    this.#open(plan.value);
    this.#draw();
    // On a phone, the way back would be below the sheet's edge.
    this.#restorer.element.firstElementChild?.scrollIntoView({ block: "nearest" });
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
          @input=${(event: Event) => this.#type(event)}></textarea>
        <p id="given-error" role="status">${this.#error}</p>
        <div class="given-row">
          <button type="button" @click=${() => this.#askRandomly()}>${t("Random question")}</button>
          <netsplit-hide-answers></netsplit-hide-answers>
          ${this.#restorer.element}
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
