/** `<netsplit-program>`: lies over the stage, asks for a run's program file, and has the button *Run*. */

import { html, render } from "lit-html";
import { manualLink } from "../../app/elements/dialog.ts";
import { Part } from "../../app/elements/part.ts";
import { GO_BUILD } from "../../app/engine/compiled/loader.ts";
import { t } from "../../base/language.ts";
import { ONLY } from "../../base/published.ts";
import { requestFrame } from "../../base/settled.ts";
import { button } from "../../ui/templates.ts";
import { choiceFields } from "./choice.ts";
import { chooser } from "./chooser.ts";
import { type App, ProgramFiles } from "./files.ts";

const RUST_BUILD = "cargo build --target wasm32-unknown-unknown";

class ProgramCard extends Part<keyof App> {
  #manual = manualLink("systems/own", t("Run your own code")).firstElementChild;

  setUp() {
    this.on(["open", "code"], () => this.#draw());
    this.#draw();
  }

  get #files() {
    return ProgramFiles.of(this.app);
  }

  #draw() {
    const { planned, chosen, loading, refusal } = this.#files;
    const file = planned || chosen?.name;
    const status = loading === null ? refusal : t("Loading {file}…", { file: loading });
    const card = html`
      <section aria-labelledby="program-title">
        <h2 id="program-title">${file ?? t("Run your Rust or Go node")}</h2>
        ${chosen ? this.#offer(chosen.name) : this.#invitation()}
        <p role="status">${status}</p>
      </section>`;
    render(card, this);
  }

  #invitation() {
    const { planned } = this.#files;
    const isEmbed = this.closest("[data-embed]") !== null;
    const hint = html`
      <p>${t("Build a Rust node or a Go node, and drop its .wasm file on the page.")}</p>
      <p><code>${RUST_BUILD}</code></p>
      <p><code>${GO_BUILD}</code></p>`;
    return html`
      ${planned || isEmbed ? html`<p>${t("This run needs its program file. A link holds only the name.")}</p>` : hint}
      <p class="program-buttons">
        ${chooser(t("Choose a file…"), (file) => this.#files.open(file), "strong")}${isEmbed || ONLY ? null : this.#manual}
      </p>`;
  }

  #offer(file: string) {
    const files = this.#files;
    const isEmbed = this.closest("[data-embed]") !== null;
    const { choice } = files;
    // A Go node fits any run, but its author may have moved on to another workload.
    const mayFitElsewhere =
      (files.refusal !== null || files.chosen?.go?.described === null) && Boolean(files.planned) && !isEmbed;
    return html`
      ${files.planned && files.planned !== file ? html`<p>${t("You chose {file} in its place.", { file })}</p>` : null}
      ${choice ? choiceFields(choice, this.app.run.program?.workloads ?? []) : null}
      <p id="program-rights">${t("Each server will run this program. It has no access to the network, your files or this page.")}</p>
      <p class="program-buttons">
        <button type="button" class="strong" aria-describedby="program-title program-rights" @click=${() => this.#leave(files.run())}>${t("Run")}</button>
        ${isEmbed ? null : chooser(t("Choose a file…"), (other) => files.open(other))}
        ${mayFitElsewhere ? button(t("Open a new playground"), () => files.openPlayground()) : null}
        ${this.app.run.awaitsRun ? null : button(t("Cancel"), () => this.#leave(files.cancel()))}
      </p>`;
  }

  /** The card disappears with the pressed button, so the picture gets the focus. */
  async #leave(work: unknown) {
    const files = this.#files;
    await work;
    requestFrame(() => {
      if (files.needsReader || document.activeElement !== document.body) return;
      document.querySelector<HTMLElement>("netsplit-stage [role=listbox]")?.focus();
    });
  }
}
customElements.define("netsplit-program", ProgramCard);
