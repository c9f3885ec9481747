/**
 * `<netsplit-properties>`: the checked properties with their verdicts and evidence, and the search for a run that violates one.
 */

import { branchesOf } from "../app/branches.ts";
import type { Lab } from "../netsplit.js";
import { h, redraw } from "../ui/dom.ts";
import { verdictIcon } from "../ui/icons.ts";
import { t } from "../ui/language.ts";
import { TabPart } from "../ui/part.ts";
import { count } from "../ui/words.ts";
import { searchFrom } from "./failure-search.ts";

class Properties extends TabPart {
  #list = h("div");
  #search = h("div", { class: "search" });
  #told = h("p", { role: "status" });
  /** The search that is under way. */
  #under: { lab: Lab } | null = null;
  /** What was tried so far from this place. */
  #done = { of: "", runs: 0 };

  setUp() {
    this.append(this.#search, this.#told, this.#list);
    this.keep([], () => this.#draw());
  }

  disconnectedCallback() {
    this.#under = null;
    super.disconnectedCallback();
  }

  #draw() {
    const { lab } = this.app;
    if (!lab) return;
    const verdicts = lab.verdicts();
    redraw(this.#list, verdicts, () => [
      h(
        "ul",
        { class: "verdicts" },
        verdicts.map((verdict) =>
          h(
            "li",
            { class: verdict.status },
            verdictIcon(verdict.status),
            h(
              "div",
              null,
              h("h3", null, verdict.name, " ", h("small", null, verdictWord(verdict.status))),
              h("p", null, verdict.text),
              verdict.witness &&
                h(
                  "button",
                  { type: "button", key: verdict.property, onclick: () => void this.app.look.showEvidence(verdict) },
                  t("Show evidence"),
                ),
            ),
          ),
        ),
      ),
    ]);
    this.#drawSearch();
  }

  /** Names the place from which a search goes out. */
  #here() {
    const { event, branch } = this.app.run.need().cursor();
    return JSON.stringify([this.app.run.n, branch, event]);
  }

  #drawSearch() {
    const of = this.#here();
    if (this.#under?.lab !== this.app.lab) this.#under = null;
    if (this.#done.of !== of && !this.#under) {
      this.#done = { of, runs: 0 };
      this.#told.textContent = "";
    }
    const state = this.#under ? "stop" : this.#done.runs > 0 ? "longer" : this.#hasViolation ? "another" : "search";
    const labels = {
      stop: t("Stop the search"),
      longer: t("Keep searching"),
      another: t("Search for another failure from here"),
      search: t("Search for a failure from here"),
    };
    redraw(this.#search, state, () => [
      h(
        "button",
        { type: "button", key: "search", onclick: () => (state === "stop" ? this.#stop() : this.#begin()) },
        labels[state],
      ),
    ]);
  }

  /** Whether a property is already violated. The search then looks for a different one. */
  get #hasViolation() {
    return this.app.run
      .need()
      .verdicts()
      .some(({ status }) => status === "violated");
  }

  #stop() {
    this.#under = null;
    this.#drawSearch();
  }

  #begin() {
    const { lab } = this.app;
    if (this.app.run.playing) this.app.time.pause();
    void this.#run(lab);
  }

  /** @param lab from which it goes out */
  async #run(lab: Lab | null) {
    if (this.#under || !lab || lab !== this.app.lab) return;
    const of = this.#here();
    const from = lab.cursor().branch;
    const under = (this.#under = { lab });
    this.#drawSearch();
    const searched = await searchFrom(this.app, ({ runs, events }) => {
      const wanted = this.#under === under && lab === this.app.lab;
      if (wanted)
        this.#told.textContent = t("{runs} runs, {events} events so far.", { runs: count(runs), events: count(events) });
      return wanted;
    });
    // Another search may have begun since this one was stopped.
    if (lab !== this.app.lab || (this.#under && this.#under !== under)) return;
    this.#under = null;
    const { found } = searched;
    const [runs, events] = [count(searched.runs), count(searched.events)];
    this.#done = found ? { of: this.#here(), runs: 0 } : { of, runs: searched.runs };
    const branch = branchesOf(lab).find(({ id }) => id === found?.branch)?.name ?? "";
    this.#told.textContent = found
      ? found.branch === from
        ? t("This run reaches a violation without any changes.")
        : t("Found in run {n}: {branch}. Your previous timeline is saved.", { n: runs, branch })
      : this.#hasViolation
        ? t("No other violation in {runs} runs, {events} events. This is not a proof.", { runs, events })
        : t("No violation in {runs} runs, {events} events. This is not a proof.", { runs, events });
    this.#drawSearch();
  }
}
customElements.define("netsplit-properties", Properties);

const verdictWord = (status: string) =>
  ({ holds: t("passes"), violated: t("violated"), unknown: t("unknown") })[status] ?? status;
