/** `<netsplit-suggestion>`: one thing to try in the playground, and a button for the next one. */

import { html, nothing, render } from "lit-html";
import { linkTo } from "../app/address.ts";
import { withBoldNames } from "../story/suggestions.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { unbroken } from "../ui/words.ts";
import { walkthroughOf } from "../walk/link.ts";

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
        ${this.#walkthroughLink()}
        <button type="button" class="quiet" ?hidden=${this.#all.length < 2} @click=${() => this.#next()}>${t("Another")}</button>
        <p aria-live="polite">${withBoldNames(unbroken(this.#text))}</p>`,
      this,
    );
  }

  #walkthroughLink() {
    const { run, wasm } = this.app;
    const card = wasm.catalogue.find(({ id }) => id === walkthroughOf(run.system?.id ?? ""));
    if (!card || !run.offersLinks) return nothing;
    return html`<a href=${linkTo(card.id)} title=${card.title}>${t("How it works")}</a>`;
  }

  #next() {
    this.#text = this.#all[this.#all.indexOf(this.#text) + 1] ?? "";
    this.#draw();
  }
}
customElements.define("netsplit-suggestion", Suggestion);
