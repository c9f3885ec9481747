/** The steps of a lesson that has a search: search, and open the result. A search that finds nothing ends the lesson's fix. */

import { t } from "../../base/language.ts";
import type { StepProgress } from "../../netsplit.js";
import type { Parts } from "../app.ts";
import { defaultChoices } from "./choices.ts";

type App = Parts<"wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "explorer">;

export class SearchLesson {
  /** The serial number of the run whose question is answered. It stays answered while the reader goes back through the steps. */
  #answered = 0;
  /** Whether the running search's finding opens as soon as it is there. */
  #opens = false;
  /** Whether a run's lesson has a search. Every frame asks. */
  #known = { run: 0, hasSearch: false };
  /** Whether a step opened the panel. */
  #hasRevealed = false;

  constructor(private readonly app: App) {
    app.on(["open", "moment", "search"], () => this.#follow());
    app.on(["open"], () => this.#leave());
  }

  get isOn() {
    const { lab, run, explorer } = this.app;
    if (this.#known.run !== run.n) this.#known = { run: run.n, hasSearch: Boolean(lab?.lessonParts()?.search) };
    return this.#known.hasSearch && explorer.isOffered;
  }

  get isComplete() {
    return this.#answered === this.app.run.n || this.#isAnswered;
  }

  /** Whether the explorer's search is the one that the lesson's steps describe. */
  get ownsSearch() {
    return this.isOn && this.#search !== null;
  }

  get isSearching() {
    return this.app.explorer.isStarting || this.#search?.state === "running";
  }

  get steps() {
    const [isComplete, isFound] = [this.isComplete, Boolean(this.#search?.finding)];
    const search = { text: t("Search every order of events"), done: isComplete || isFound };
    const text = this.app.explorer.isOpened && !isComplete ? t("Go to the last step") : t("Open the result as a branch");
    const lab = this.app.run.need();
    const isExpected = !lab.lessonParts()?.is_fix && lab.changes().length === 0;
    return isFound || isExpected ? [search, { text, done: isComplete }] : [search];
  }

  get progress(): StepProgress {
    return { step: this.steps.findIndex(({ done }) => !done), state: this.isSearching ? "playing" : "next" };
  }

  /** Does the open step, or stops its search. */
  press() {
    const { explorer } = this.app;
    const search = this.#search;
    this.#opens = false;
    if (explorer.isStarting) return;
    if (search?.finding) return void explorer.show();
    if (search?.state === "running") return search.stop();
    if (search?.state === "stopped") search.resume();
    else {
      explorer.choose(defaultChoices(this.app));
      void explorer.start();
    }
    // In an embed the panel would cover the picture and the next step.
    this.#hasRevealed = !("embed" in document.documentElement.dataset);
    if (this.#hasRevealed) explorer.reveal(false);
  }

  /** Does all steps. */
  play() {
    if (!this.isSearching) this.press();
    this.#opens = this.isSearching;
  }

  /** A clicker searches, and then goes through the result step by step. Returns false at the end. */
  forward() {
    const { place, finding } = this.app.explorer;
    if (place ? place.n === place.all : this.isComplete) return false;
    if (finding) void this.app.explorer.show((place?.n ?? 0) + 1);
    else if (!this.isSearching) this.press();
    return true;
  }

  /** Returns false at the first step. */
  back() {
    const { place } = this.app.explorer;
    const n = place ? place.n - Number(place.isExact) : 0;
    if (n > 0) void this.app.explorer.show(n);
    return n > 0;
  }

  /** The explorer's search, if it has the lesson's goal and bounds. */
  get #search() {
    const { explorer } = this.app;
    const { search } = explorer;
    return search && JSON.stringify(explorer.choices) === JSON.stringify(defaultChoices(this.app)) ? search : null;
  }

  get #isAnswered() {
    const lab = this.app.run.need();
    const isFix = lab.lessonParts()?.is_fix;
    const isChanged = lab.changes().length > 0;
    if (lab.goal() && !lab.missed() && (!isFix || isChanged)) return true;
    const end = this.#search?.progress.end;
    return (end === "depth" || end === "exhausted") && (isFix === true || isChanged);
  }

  /** Gives the panel's room back to the next lesson. */
  #leave() {
    if (!this.#hasRevealed || this.isOn) return;
    this.#hasRevealed = false;
    if (this.app.look.tab === "properties") this.app.look.openPanel(null, false);
  }

  #follow() {
    if (this.app.run.failure || !this.isOn) return;
    if (this.#isAnswered) this.#answered = this.app.run.n;
    if (this.#opens && this.#search?.finding) this.press();
    this.#opens &&= this.isSearching || this.#search !== null;
  }
}
