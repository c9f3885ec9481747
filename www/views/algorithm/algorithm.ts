/**
 * `<netsplit-algorithm>`: the system's pseudocode, with the deciding line lit and its values in a card. It fills the height that its
 * parent gives it. A system without an algorithm has the card alone.
 */

import { html, nothing, render } from "lit-html";
import { Part } from "../../app/elements/part.ts";
import { setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";
import type { LineRow } from "../../netsplit.js";
import { overflows, tighten } from "../../ui/fit.ts";
import { card, spokenDecision } from "./card.ts";
import { type App, playToNextUse } from "./commands.ts";
import { Follower, linesOf } from "./follower.ts";
import { lineList, revealLine } from "./lines.ts";
import { cardLinks } from "./links.ts";
import { RustSource } from "./rust.ts";
import "./lit-line.ts";

class Algorithm extends Part<keyof App> {
  #follower!: Follower;
  #source!: RustSource;
  /** Whether the pinned line's code is unfolded. */
  #showsRust = false;
  /** The line for which *Next use* has found nothing, and the cursor's place then. */
  #unused: { line: string; place: string } | null = null;
  /** The line that was last scrolled into view. */
  #revealed = "";
  /** Rows for a finger scroll anyway, so none is folded. */
  #isUnfolded = matchMedia("(pointer: coarse)").matches;
  /** The pinned line at the previous drawing. */
  #pinned: string | undefined;

  setUp() {
    this.#follower = new Follower(this, () => this.#draw());
    this.#source = new RustSource(() => this.#draw());
    this.onResize(() => {
      this.#fit();
      this.#revealed = "";
      this.#reveal();
    });
    this.#follower.start();
  }

  tearDown() {
    this.#follower.stop();
  }

  #draw() {
    const { app } = this;
    const { algorithm, decision, line, pinnedLine, hasFailed } = this.#follower;
    if (!app.lab || app.run.failure) return;
    this.#showsRust &&= pinnedLine !== null;
    this.toggleAttribute("data-card-alone", !app.lab.hasAlgorithm());
    this.toggleAttribute("data-neutral", this.#follower.isNeutral);
    this.dataset.hue = decision?.is_broken ? "broken" : String(decision?.hue ?? "");
    this.#unfoldForPin();
    const lines =
      algorithm && lineList(app, this.#follower, algorithm, { isOpen: this.#isUnfolded, toggle: () => this.#toggleFold() });
    const rust = this.#showsRust && pinnedLine ? this.#source.of(app, pinnedLine) : nothing;
    const links = cardLinks(app, this.#follower, {
      showsRust: this.#showsRust,
      toggleRust: (shown) => this.#toggleRust(shown),
      playToNextUse: (shown) => void this.#playToNextUse(shown),
    });
    const notice = this.#notice(line);
    const hadFocus = this.contains(document.activeElement);
    render(
      html`
        ${lines ?? html`<p class="algorithm-absent">${hasFailed ? t("This part of the page could not be loaded.") : nothing}</p>`}
        ${rust}
        ${card(app, this.#follower, notice, links)}
        <p role="status" class="hidden"></p>`,
      this,
    );
    // The pressed link may be gone, as *Restore* is.
    if (hadFocus && !this.contains(document.activeElement)) this.querySelector<HTMLElement>(".algorithm-text")?.focus();
    // A screen reader announces only the changes of a status that is already in the page.
    requestFrame(() => this.isConnected && this.#speak(notice));
    this.#fit();
    this.#reveal();
  }

  /** A folded line is unfolded only if the reader has chosen it. */
  #unfoldForPin() {
    const { algorithm, pinnedLine } = this.#follower;
    if (pinnedLine?.id === this.#pinned) return;
    this.#pinned = pinnedLine?.id;
    this.#isUnfolded ||= linesOf(algorithm?.folded ?? []).some(({ id }) => id === this.#pinned);
  }

  #toggleFold() {
    this.#isUnfolded = !this.#isUnfolded;
    this.#draw();
    const [first] = linesOf(this.#follower.algorithm?.folded ?? []);
    if (first) revealLine(this, first.id, true);
  }

  #notice(line: LineRow | null) {
    const isCurrent = this.#unused?.line === line?.id && this.#unused?.place === this.app.run.place;
    return isCurrent ? t("This line is not used again soon. Add a fault, or change the setup.") : "";
  }

  /** During playback, the caption does the talking. */
  #speak(notice: string) {
    const status = this.querySelector(":scope > [role=status]");
    const { decision } = this.#follower;
    if (status && !this.app.run.playing) setText(status, notice || spokenDecision(this.app, decision));
  }

  /** Long sentences get smaller type, because the card keeps its height. After that, the cause is left to its link. */
  #fit() {
    const text = this.querySelector<HTMLElement>(".algorithm-text");
    if (!text) return;
    text.classList.remove("crowded");
    tighten(text, () => overflows(text));
    text.classList.toggle("crowded", overflows(text) && !this.hasAttribute("data-card-alone"));
  }

  /** Where the lines do not fit, scrolls to the one that the card is about. */
  #reveal() {
    const { line, pinnedLine } = this.#follower;
    const subject = [line?.id, pinnedLine?.id, this.#showsRust].join();
    if (subject === this.#revealed) return;
    this.#revealed = subject;
    if (line) revealLine(this, line.id, pinnedLine !== null);
  }

  #toggleRust(line: LineRow) {
    this.#showsRust = !this.#showsRust;
    this.#source.forgetFailure();
    if (this.#showsRust) this.app.look.setPin({ line: line.id });
    this.#follower.update();
    this.#draw();
  }

  async #playToNextUse(line: LineRow) {
    this.app.look.setPin({ line: line.id });
    if (await playToNextUse(this.app, line)) return;
    this.app.time.pauseForReader();
    this.#unused = { line: line.id, place: this.app.run.place };
    this.#follower.update();
    this.#draw();
  }
}
customElements.define("netsplit-algorithm", Algorithm);
