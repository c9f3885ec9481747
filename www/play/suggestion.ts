/** `<netsplit-suggestion>`: one thing to try in the playground, and a button for the next one. */

import { html, render } from "lit-html";
import { withBoldNames } from "../story/suggestions.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { unbroken } from "../ui/words.ts";

class Suggestion extends Part {
  /** The suggestion on screen. It stays through a new run for which it is still true. */
  #text = "";

  setUp() {
    this.on(["open"], () => this.#draw());
    this.#draw();
  }

  get #all() {
    return this.app.run.playground?.suggestions ?? [];
  }

  #draw() {
    if (!this.#all.includes(this.#text)) this.#text = this.#all[0] ?? "";
    this.hidden = this.#text === "" || !this.app.run.limits.isFree;
    render(
      html`
        <h3>${t("Try this")}</h3>
        <button type="button" class="quiet" ?hidden=${this.#all.length < 2} @click=${() => this.#next()}>${t("Another")}</button>
        <p aria-live="polite">${withBoldNames(unbroken(this.#text))}</p>`,
      this,
    );
  }

  #next() {
    this.#text = this.#all[this.#all.indexOf(this.#text) + 1] ?? "";
    this.#draw();
  }
}
customElements.define("netsplit-suggestion", Suggestion);
