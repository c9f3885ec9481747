/**
 * `<netsplit-walkthrough>`: Back, Next, the current stop and the list of all stops. The lab draws the stop's callout, and the caption
 * reads it out. Where the window has no room for a column, a strip has the buttons, and unfolds the rest.
 */

import { whereNext } from "../course/next.ts";
import { onProgress } from "../course/progress.ts";
import type { ScenarioText, Walkthrough } from "../netsplit.js";
import { leftOut } from "../story/incident.ts";
import { nextLink, playgroundLink, related } from "../story/onward.ts";
import { h, redraw, setText } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { unbroken } from "../ui/words.ts";

/** The windows in which the story, too, is a strip above the stage. */
const NARROW = "(width < 560px), (width < 960px) and (height >= 500px)";

const headingsOf = ({ steps }: ScenarioText) => [t("The problem"), ...steps];

class WalkthroughPart extends Part {
  #title = h("h2", { id: "walk-title", tabindex: -1 });
  #bar = h("div", { class: "walk-bar" });
  #now = h("div", { class: "walk-now" });
  #end = h("div", { class: "walk-end" });
  #stops = h("ol", { class: "walk-stops", "aria-label": t("All stops") });
  #related = h("div");
  #rest = h("div", { class: "walk-rest", id: "walk-rest" }, this.#now, this.#end, this.#stops, this.#related);
  #said = h("p", { role: "status", class: "hidden" });
  /** The view that the walkthrough last asked for. The reader's own choice stays until that changes. */
  #view = "";

  setUp() {
    this.app.walk.reopen = () => this.#reopen();
    this.setAttribute("aria-labelledby", this.#title.id);
    this.append(this.#title, this.#bar, this.#rest, this.#said);
    this.addEventListener("keydown", (event) => this.#foldOnEscape(event));
    this.on(["open"], () => this.#opened());
    this.on(["moment"], () => this.#draw(), { slow: true });
    // A stop's text must go at once when the reader acts.
    this.on(["branches", "caption", "settings"], () => this.#draw());
    this.onWindow("resize", () => this.#draw());
    this.whileConnected(() => onProgress(() => this.#draw()));
    this.#opened();
    // The link that led here has left the page with its story.
    const isFocusLost = document.activeElement?.matches("body, [hidden] *") && navigator.userActivation?.isActive;
    if (isFocusLost && !this.closest("[data-embed]")) this.#title.focus();
  }

  #opened() {
    this.#view = this.app.run.scenario?.view ?? "";
    this.#draw();
  }

  #draw() {
    const { walk, run, caption, settings } = this.app;
    const { place } = walk;
    if (!place || !run.scenario) return;
    const isStrip = this.closest("[data-embed]") !== null || settings.values.present || matchMedia(NARROW).matches;
    const isUnderWay = run.playing && this.app.time.watched !== null && !place.off_route;
    const shown = Math.min(place.stop + Number(isUnderWay), place.stops_us.length - 1);
    // Such as the refusal of an action.
    const hasMessage = !caption.current.event && !["", place.text].includes(caption.current.text);
    this.toggleAttribute("data-strip", isStrip);
    this.toggleAttribute("data-telling", isUnderWay || (place.text !== null && !hasMessage));
    setText(this.#title, run.scenario.title);
    this.#followView(place, shown);
    this.#drawBar(run.scenario, place, shown, isStrip);
    this.#drawNow(place, isUnderWay);
    this.#drawEnd(run.scenario, place);
    this.#drawStops(run.scenario, place, shown);
  }

  #followView({ views, off_route }: Walkthrough, shown: number) {
    const view = views[shown];
    if (!view || off_route || view === this.#view) return;
    this.#view = view;
    this.app.look.setView(view);
  }

  #drawBar(scenario: ScenarioText, place: Walkthrough, shown: number, isStrip: boolean) {
    const { walk, run } = this.app;
    const progress = t("{n} of {all}", { n: shown + 1, all: place.stops_us.length });
    const heading = place.off_route ? t("Your own run") : (headingsOf(scenario)[shown] ?? "");
    const hasPrevious = walk.has(walk.previous);
    const hasNext = walk.has(place.stop + 1);
    const isOpen = this.hasAttribute("data-open");
    const onward = !hasNext && whereNext(this.app);
    setText(this.#said, `${progress}: ${heading}`);
    this.style.setProperty("--walked", `${(100 * (shown + 1)) / place.stops_us.length}%`);
    redraw(this.#bar, [progress, heading, hasPrevious, onward, isStrip, isOpen, run.n], () => {
      const words = [h("small", null, progress), " ", h("b", null, unbroken(heading))];
      const unfolds = { "aria-expanded": String(isOpen), "aria-controls": this.#rest.id, onclick: () => this.#unfold(!isOpen) };
      const goesBack = {
        "aria-disabled": String(!hasPrevious),
        "aria-keyshortcuts": "PageUp",
        onclick: () => this.#goTo(walk.previous),
      };
      return [
        isStrip
          ? h("button", { type: "button", class: "walk-place", key: "place", ...unfolds }, words)
          : h("p", { class: "walk-place" }, words),
        !place.off_route && h("button", { type: "button", key: "back", ...goesBack }, t("Back")),
        this.#mainControl(scenario, place, hasNext),
      ];
    });
  }

  /** Next, the way back from the reader's own run, or the link to what follows the last stop. */
  #mainControl(scenario: ScenarioText, { off_route, stop }: Walkthrough, hasNext: boolean) {
    const main = { type: "button", class: "primary", key: "next", "aria-keyshortcuts": "PageDown" };
    if (off_route) return h("button", { ...main, onclick: () => this.#goTo(stop) }, t("Return to stop {n}", { n: stop + 1 }));
    const link = stop === scenario.steps.length && nextLink(this.app, scenario);
    if (!link) return h("button", { ...main, "aria-disabled": String(!hasNext), onclick: () => this.#next() }, t("Next"));
    link.title = link.textContent ?? "";
    link.textContent = t("Next lesson");
    link.classList.add("primary");
    return link;
  }

  /** The stop's text is here too, where it can be enlarged and its terms can be opened. */
  #drawNow({ text, off_route }: Walkthrough, isUnderWay: boolean) {
    const sentences = off_route
      ? t("This run has left the walkthrough, so its texts no longer apply. Watch what happens, and return when you like.")
      : (text ?? (isUnderWay ? "" : t("The run is not at a stop. Back and Next lead to one.")));
    redraw(this.#now, sentences, () => [h("p", { "data-terms": text !== null }, unbroken(sentences))]);
  }

  #drawEnd(scenario: ScenarioText, { stop, off_route }: Walkthrough) {
    const { app } = this;
    const isOver = stop === scenario.steps.length && !off_route;
    const parts = isOver ? app.lab?.lessonParts() : null;
    const mayAct = document.querySelector("netsplit-actions") !== null;
    const state = [isOver && whereNext(app), app.run.n];
    redraw(this.#end, state, () =>
      parts
        ? [h("b", null, unbroken(parts.takeaway)), playgroundLink(app, scenario), leftOut(parts)]
        : [mayAct && h("p", { class: "muted" }, t("This is a real run. You can break it at any stop, and then return."))],
    );
    redraw(this.#related, state, () => [isOver && related(app, scenario)]);
  }

  #drawStops(scenario: ScenarioText, { stops_us }: Walkthrough, shown: number) {
    const headings = headingsOf(scenario).slice(0, stops_us.length);
    redraw(this.#stops, [headings, shown], () => headings.map((heading, stop) => this.#stopItem(heading, stop, stop === shown)));
  }

  #stopItem(heading: string, stop: number, isCurrent: boolean) {
    const state = { "aria-current": isCurrent && "step", disabled: !this.app.walk.has(stop) };
    return h(
      "li",
      null,
      h("button", { type: "button", key: `stop-${stop}`, ...state, onclick: () => this.#goTo(stop) }, unbroken(heading)),
    );
  }

  #next() {
    this.#unfold(false);
    this.app.walk.forward();
  }

  #goTo(stop: number) {
    this.#unfold(false);
    this.app.walk.goTo(stop);
  }

  /** Opens the walkthrough with its own settings and rules. A file's text travels in the plan. */
  #reopen() {
    const { run, runs, wasm } = this.app;
    const { lesson } = run.need().plan();
    const file = lesson === undefined ? null : wasm.tools?.readScenario("lesson", lesson);
    runs.openBeside(file?.ok && file.value.plan ? { plan: file.value.plan } : { scenario: run.scenario?.id ?? "" });
  }

  #unfold(isOpen: boolean) {
    if (isOpen === this.hasAttribute("data-open")) return;
    if (this.#rest.contains(document.activeElement)) this.#bar.querySelector<HTMLElement>("[data-key=place]")?.focus();
    this.toggleAttribute("data-open", isOpen);
    this.#draw();
  }

  #foldOnEscape(event: KeyboardEvent) {
    if (event.key !== "Escape" || !this.hasAttribute("data-open")) return;
    event.preventDefault();
    this.#unfold(false);
  }
}
customElements.define("netsplit-walkthrough", WalkthroughPart);
