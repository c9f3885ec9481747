/**
 * `<netsplit-properties>`: the checked properties with their verdicts and evidence, and the search for a run that violates one.
 */

import type { App } from "../app/app.ts";
import { branchesOf } from "../app/branches.ts";
import type { Lab, Searched, VerdictRow } from "../netsplit.js";
import { h, redraw } from "../ui/dom.ts";
import { field } from "../ui/fields.ts";
import { verdictIcon } from "../ui/icons.ts";
import { t } from "../ui/language.ts";
import { TabPart } from "../ui/part.ts";
import { count, time, unbroken } from "../ui/words.ts";
import { searchFrom, triedInWords } from "./failure-search.ts";

/** The property to search for as soon as the tab opens. */
let requested: string | null = null;

/** Opens this tab from another one and starts a search. An empty id stands for any property. */
export function searchFor(app: App, property: string) {
  requested = property;
  app.look.openPanel("properties");
}

class Properties extends TabPart {
  #list = h("div");
  #search = h("div", { class: "search" });
  #told = h("div", { role: "status" });
  /** The id of the property to search for; empty for any. */
  #property = "";
  /** The running search. */
  #under: { lab: Lab } | null = null;
  /** The number of runs tried from this position. */
  #done = { of: "", runs: 0 };

  setUp() {
    // The search adds faults of every kind, at any time.
    this.#search.hidden = !this.app.run.limits.isFree;
    this.append(this.#search, this.#told, this.#list);
    this.#property = requested ?? "";
    this.keep([], () => this.#draw());
    if (requested !== null) this.#begin();
    requested = null;
  }

  disconnectedCallback() {
    this.#under = null;
    super.disconnectedCallback();
  }

  #draw() {
    const { lab } = this.app;
    if (!lab) return;
    const verdicts = lab.verdicts().sort((a, b) => Number(b.status === "violated") - Number(a.status === "violated"));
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
              h("p", null, unbroken(verdict.text)),
              evidence(lab, verdict),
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

  /** A key for the search's starting position. */
  #here() {
    const { event, branch } = this.app.run.need().cursor();
    return JSON.stringify([this.app.run.n, branch, event]);
  }

  #drawSearch() {
    const candidates = this.app.run
      .need()
      .verdicts()
      .filter(({ status }) => status !== "violated")
      .map(({ property, name }) => ({ property, name }));
    if (!this.#under && !candidates.some(({ property }) => property === this.#property)) this.#property = "";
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
    redraw(this.#search, [state, candidates], () => [
      field(
        t("Property to violate"),
        h(
          "select",
          { key: "property", disabled: state === "stop", onchange: (event: Event) => this.#choose(event) },
          h("option", { value: "" }, t("any")),
          candidates.map(({ property, name }) => h("option", { value: property, selected: property === this.#property }, name)),
        ),
      ),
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

  #choose({ target }: Event) {
    this.#property = (target as HTMLSelectElement).value;
    this.#done.of = "";
    this.#drawSearch();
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

  /** @param lab the run to search from */
  async #run(lab: Lab | null) {
    if (this.#under || !lab || lab !== this.app.lab) return;
    const of = this.#here();
    const from = lab.cursor().branch;
    const under = (this.#under = { lab });
    this.#drawSearch();
    const property = this.#property;
    const searched = await searchFrom(this.app, property, ({ runs, events }) => {
      const wanted = this.#under === under && lab === this.app.lab;
      if (wanted) this.#told.textContent = t("{runs} {runs|run|runs}, {events} {events|event|events} so far.", { runs, events });
      return wanted;
    });
    if (!this.isConnected) return;
    // Another search may have begun since this one was stopped.
    if (lab !== this.app.lab || (this.#under && this.#under !== under)) return;
    this.#under = null;
    if (!searched || property !== this.#property) return this.#drawSearch();
    const { found } = searched;
    this.#done = found ? { of: this.#here(), runs: 0 } : { of, runs: searched.runs };
    const branch = branchesOf(lab).find(({ id }) => id === found?.branch)?.name ?? "";
    if (!found)
      this.#told.replaceChildren(h("p", null, this.#nothingFound(searched)), h("p", { class: "muted" }, triedInWords(searched)));
    else if (found.branch === from) this.#told.textContent = t("This run reaches a violation without any changes.");
    else
      this.#told.textContent = t("Found in run {n}: {branch}. Your previous timeline is saved.", {
        n: count(searched.runs),
        branch,
      });
    this.#drawSearch();
  }

  #nothingFound({ runs, events }: Searched) {
    const property = this.app.lab?.verdicts().find(({ property }) => property === this.#property)?.name;
    if (property)
      return t("No violation of {property} in {runs} {runs|run|runs}, {events} {events|event|events}. This is not a proof.", {
        property,
        runs,
        events,
      });
    return this.#hasViolation
      ? t("No other violation in {runs} {runs|run|runs}, {events} {events|event|events}. This is not a proof.", { runs, events })
      : t("No violation in {runs} {runs|run|runs}, {events} {events|event|events}. This is not a proof.", { runs, events });
  }
}
customElements.define("netsplit-properties", Properties);

/** The events that show a violation, such as two elections with their votes. */
function evidence(lab: Lab, { witness }: VerdictRow) {
  const events = [...new Set(witness?.events)].sort((a, b) => a - b).flatMap((n) => lab.events(n, n + 1));
  return (
    events.length > 0 &&
    h(
      "dl",
      { class: "evidence" },
      events.flatMap(({ at_us, text }) => [h("dt", null, time(at_us)), h("dd", null, text)]),
    )
  );
}

const verdictWord = (status: string) =>
  ({ holds: t("passes"), violated: t("violated"), unknown: t("unknown") })[status] ?? status;
