/**
 * `<netsplit-caption>`: the latest event in one sentence. During playback, screen readers get the newest sentence at most every
 * two seconds. Violations are announced immediately.
 */

import { Part } from "../../app/elements/part.ts";
import { isPhone } from "../../app/run/caption.ts";
import { focusNear, h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { singleKey } from "../../base/preferences.ts";
import { requestFrame } from "../../base/settled.ts";
import { time, unbroken } from "../../base/words.ts";
import { tighten } from "../../ui/fit.ts";
import { algorithm } from "../on-demand.ts";
import { hasReason } from "./reason.ts";
import { shortestRun } from "./shortest-run.ts";
import "../../app/elements/download-status.ts";

const SPOKEN_MS_MIN = 2000;
const LOADING_MS = 400;

class CaptionBar extends Part<"run" | "caption" | "time" | "actions" | "look" | "code" | "explorer"> {
  #text = h("p", { class: "caption-text" });
  #more = h("div", { class: "row" });
  #status = h("p", { role: "status", class: "hidden" });
  #alert = h("p", { role: "alert", class: "hidden" });
  #spokenAt = 0;
  /** The timer of the pending announcement, or 0. */
  #waits = 0;
  /** A priority sentence that waits for its turn. It is announced even if an ending replaces the caption first. */
  #owed = "";
  #offersWhy = false;

  setUp() {
    const download = document.createElement("netsplit-download");
    this.append(h("div", { class: "caption-line" }, this.#text, this.#more, download), this.#status, this.#alert);
    // Later downloads have a dialog.
    this.on(["open"], () => this.app.lab && download.remove());
    this.later(() => {
      if (!this.app.lab && !this.app.run.failure && !this.app.caption.current.text) setText(this.#text, t("Loading the lab"));
    }, LOADING_MS);
    this.on(["panel"], () => this.app.run.awaitsRun && this.#draw());
    this.on(["open", "caption"], () => this.#draw());
    this.on(["moment"], () => this.app.lab && this.#offersWhy !== this.#hasReason && this.#draw(), { slow: true });
    this.on(["panel"], () => this.#placeLitLine());
    this.onWindow("resize", () => this.#placeLitLine());
    this.on(["moment", "caption"], () => this.#text.classList.toggle("overtaken", this.app.caption.isOvertaken));
    this.onResize(() => requestFrame(() => this.#fit()));
    this.on(["moment"], () => this.app.lab && this.#drawText(), { slow: true });
    // No newer sentence will come while the run is paused.
    this.on(["moment"], () => this.#waits && !this.app.run.playing && this.#speak());
  }

  tearDown() {
    clearTimeout(this.#waits);
    this.#waits = 0;
  }

  get #spoken() {
    const { text, aside } = this.app.caption;
    return `${text} ${aside}`.trim();
  }

  get #shown() {
    return unbroken(this.app.caption.replacement ?? this.#spoken);
  }

  /** A lesson's own sentence gets links to the glossary. Those of events change too quickly. */
  #offerTerms() {
    const { run, caption } = this.app;
    this.#text.toggleAttribute("data-terms", !run.playing && !run.failure && run.lab?.story()?.caption === caption.text);
  }

  #drawText() {
    this.#offerTerms();
    this.classList.toggle("famous-failure-end", this.app.caption.ending !== null);
    this.classList.toggle("replaced", Boolean(this.app.caption.replacement));
    const text = this.#shown;
    if (text === this.#text.textContent) return;
    this.#text.textContent = text;
    this.#fit();
  }

  /** A long sentence gets smaller type before it takes room from the picture. */
  #fit() {
    tighten(this, () => this.#text.offsetHeight >= Number.parseFloat(getComputedStyle(this).minHeight));
  }

  #draw() {
    const { text, event, verdict } = this.app.caption.current;
    this.#drawText();
    this.classList.toggle("violated", verdict !== null);
    this.classList.toggle("retold", verdict !== null && verdict.text !== text);
    const seen = verdict?.witness ? verdict : null;
    // A run without user actions cannot be shortened, and a search's result already is.
    const isFound = this.app.explorer.place?.isExact ?? false;
    const shorter =
      this.app.run.limits.isFree && !isFound && this.app.actions.doneUntil(verdict?.witness?.at_us ?? -1).length > 0;
    const { awaitsRun } = this.app.run;
    const hidesCode = awaitsRun && !this.app.look.showsCode && !this.app.run.hasProgramFile;
    const why = this.#hasReason;
    this.#offersWhy = why;
    const from = this.app.time.lookedUpFrom;
    redraw(this.#more, [why, seen, shorter, from?.event, hidesCode], () => [
      hidesCode && h("button", { type: "button", key: "code", onclick: () => this.app.code.reveal() }, t("Show the code")),
      from &&
        this.app.run.traits.allowsActions &&
        h("span", { class: "muted", key: "past" }, t("Any action here starts a new branch.")),
      from &&
        h(
          "button",
          { type: "button", key: "back", onclick: () => void this.app.time.seekEvent(from.event, from.at_us) },
          t("Back to {time}", { time: time(from.at_us) }),
        ),
      why && h("button", { type: "button", class: "quiet", key: "why", onclick: () => this.#explain() }, t("Why?")),
      seen &&
        h(
          "button",
          {
            type: "button",
            key: "evidence",
            "aria-keyshortcuts": singleKey("w"),
            onclick: () => void this.app.look.showEvidence(seen),
          },
          t("Show evidence"),
        ),
      seen &&
        shorter &&
        h("button", { type: "button", key: "shortest", onclick: () => void shortestRun(this.app, seen) }, t("Shortest run")),
    ]);
    this.#fit();
    // Clear the alert in between, so that a repeated violation is announced again.
    setText(this.#alert, verdict ? this.#spoken : "");
    clearTimeout(this.#waits);
    this.#waits = 0;
    const wait = this.app.run.playing ? this.#spokenAt + SPOKEN_MS_MIN - performance.now() : 0;
    if (verdict) this.#owed = "";
    else if (wait > 0 && event?.weighty) this.#owed = text;
    // The alert supersedes the previous status.
    if (verdict) setText(this.#status, "");
    else if (wait > 0) this.#waits = setTimeout(() => this.#speak(), wait);
    else this.#speak();
  }

  /** Whether to offer *Why?*. A violation has a reason in the algorithm if a rule is broken. */
  get #hasReason() {
    const { run, caption } = this.app;
    const { event, verdict } = caption.current;
    if (run.awaitsRun || run.hidesAnswers) return false;
    if (caption.ending !== null || (verdict && run.system?.broken.length)) return true;
    return event !== null && hasReason(event);
  }

  #explain() {
    const { look, caption } = this.app;
    const { event, verdict } = caption.current;
    if (event && !verdict && caption.ending === null) look.explainEvent(event);
    else look.explain("caption");
  }

  /** The sheet of the whole algorithm has the line too. */
  #placeLitLine() {
    const { look } = this.app;
    const isShown = look.showsLitLine && look.tab !== "algorithm" && isPhone();
    const line = this.querySelector("netsplit-lit-line");
    if (isShown === (line !== null)) return;
    const hadFocus = line?.contains(document.activeElement);
    line?.remove();
    if (hadFocus && look.tab === null) focusNear(this);
    if (!isShown) return;
    this.#text.before(Object.assign(document.createElement("netsplit-lit-line"), { hidden: true }));
    void algorithm.need();
  }

  #speak() {
    clearTimeout(this.#waits);
    this.#waits = 0;
    const owed = this.#spoken.includes(this.#owed) ? "" : this.#owed;
    this.#owed = "";
    // Autoplay does not interrupt a screen reader until the user has interacted with the page.
    if (this.app.run.playing && navigator.userActivation?.hasBeenActive === false) return;
    this.#spokenAt = performance.now();
    const meaning = this.app.run.failure ? null : this.app.lab?.pacing()?.callout;
    setText(this.#status, `${owed} ${this.#spoken} ${meaning ?? ""}`.trim());
  }
}
customElements.define("netsplit-caption", CaptionBar);
