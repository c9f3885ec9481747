/** `<netsplit-lessons>`: a system's lessons with the reader's progress, its practice, and the link to its page in the manual. */

import { html, render } from "lit-html";
import { formatAddress } from "../../app/address/address.ts";
import { Part } from "../../app/elements/part.ts";
import { isFinished, onProgress } from "../../app/progress/progress.ts";
import { t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import type { ScenarioCard as Card } from "../../netsplit.js";
import { type CardHost, cardNote, courseCardLink } from "../catalog/cards.ts";
import { isForBrowser } from "../catalog/catalog.ts";
import { focusLinkedRun } from "../run-focus.ts";
import { lessonsByTrack, practiceOf } from "./contents.ts";
import { listedSystem, systemPageLink } from "./place.ts";

class Lessons
  extends Part<"frames" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "address" | "runs" | "code">
  implements CardHost
{
  setUp() {
    this.onWindow("popstate", () => this.#draw());
    this.whileConnected(() => onProgress(() => this.#draw()));
    this.whileConnected(keepKeysFromRun);
    // Only the pictures need the full module.
    tracked(this.app.wasm.useFull()).then(
      () => this.isConnected && this.#draw(),
      () => {},
    );
    this.#draw();
  }

  choose(event: MouseEvent, id: string) {
    if (isForBrowser(event)) return;
    scrollTo(0, 0);
    focusLinkedRun(this.app, formatAddress(id, null));
  }

  #draw() {
    const entry = listedSystem(this.app);
    if (!entry) return;
    const tracks = lessonsByTrack(this.app.wasm, entry.system);
    const practice = practiceOf(this.app.wasm, entry.system);
    const all = tracks.flatMap(({ lessons }) => lessons.map(({ card }) => card));
    const n = all.filter(({ id }) => isFinished(id)).length;
    const next = [...all, ...practice].find(({ id }) => !isFinished(id));
    const action = n > 0 ? t("Continue") : t("Start#track");
    const item = (card: Card, number: number | null) => this.#card(card, number, card === next ? action : null);
    const practiceItems = practice.map((card) => item(card, null));
    const sections = tracks.map(({ name, lessons }) => {
      const items = lessons.map(({ card, number }) => item(card, number));
      return section(name, items);
    });
    render(
      html`
        <div class="lessons-head">
          <h2>${entry.name}</h2>
          <p>${t("You have finished {n} of {all} lessons.", { n, all: all.length })}</p>
          ${systemPageLink(entry.system, entry.name)}
        </div>
        <netsplit-download></netsplit-download>
        ${sections}
        ${practice.length > 0 ? section(t("Practice"), practiceItems) : null}`,
      this,
    );
  }

  #card(card: Card, number: number | null, action: string | null) {
    return html`
      <li class="card ${card.kind}-card ${action ? "next" : ""}">
        ${courseCardLink(this, card, number, action)}
        <div class="card-foot">${cardNote(this.app, card)}</div>
      </li>`;
  }
}
customElements.define("netsplit-lessons", Lessons);

function section(heading: string, items: unknown[]) {
  return html`<section><h3>${heading}</h3><ul class="track-cards">${items}</ul></section>`;
}

/** The lab's shortcuts would change the hidden run. Only the one for Help passes. */
function keepKeysFromRun() {
  const stop = (event: KeyboardEvent) => event.key === "?" || event.stopPropagation();
  document.body.addEventListener("keydown", stop);
  return () => document.body.removeEventListener("keydown", stop);
}
