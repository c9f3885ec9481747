/** `<netsplit-lit-line>`: the deciding line and its values, in the place of a phone's caption. A tap opens the whole algorithm. */

import { html, render } from "lit-html";
import { Part } from "../../app/elements/part.ts";
import { focusNear } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import { tighten } from "../../ui/fit.ts";
import { icon } from "../../ui/icons.ts";
import { runningText } from "./card.ts";
import { Follower } from "./follower.ts";
import { nameChip } from "./lines.ts";

class LitLine extends Part<"run" | "caption" | "look" | "wasm" | "explorer" | "searchLesson"> {
  #follower!: Follower;

  setUp() {
    this.hidden = true;
    this.#follower = new Follower(this, () => this.#draw());
    this.#follower.start();
  }

  tearDown() {
    this.#follower.stop();
  }

  #draw() {
    const { look, caption } = this.app;
    const { decision } = this.#follower;
    const { event, verdict } = caption.current;
    const hadFocus = this.contains(document.activeElement);
    const replacesFocus = document.activeElement?.matches("netsplit-caption [data-key=why]");
    // A refusal or a lesson's own sentence keeps its place.
    this.hidden = !decision?.line || !(event || verdict || caption.ending !== null || look.pin);
    if (this.hidden && hadFocus) focusNear(this);
    if (!decision || this.hidden) return;
    this.toggleAttribute("data-neutral", this.#follower.isNeutral);
    this.dataset.hue = decision.is_broken ? "broken" : String(decision.hue ?? "");
    render(
      html`
        <button type="button" class="lit-open" aria-expanded="false" @click=${() => look.openPanel("algorithm")}>
          <span class="lit-head">${nameChip(decision)} <b>${runningText(decision)}</b>${icon("up")}</span>
          <span>${unbroken(decision.text)}</span>
        </button>
        <button type="button" class="quiet" aria-label=${t("Show the caption")} @click=${() => look.showLitLine(false)}>${icon("close")}</button>`,
      this,
    );
    if (replacesFocus) this.querySelector("button")?.focus();
    tighten(this, () => this.scrollHeight > this.clientHeight);
  }
}
customElements.define("netsplit-lit-line", LitLine);
