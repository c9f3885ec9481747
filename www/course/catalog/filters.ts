/** The catalog's filters. Each is a URL parameter and a select. */

import { html } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { language, t } from "../../base/language.ts";
import type { ScenarioCard as Card } from "../../netsplit.js";
import { type Host, kinds, levels, trackName } from "./cards.ts";

type App = Parts<"frames" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "address" | "runs" | "code">;

type Filter = { name: string; label: string; any?: string; of: (card: Card) => string[]; word: (value: string) => string };

const faults = (): Record<string, string> => ({
  crash: t("crashes"),
  pause: t("pauses"),
  cut: t("network partitions"),
  messages: t("lost and delayed messages"),
  clock: t("clock skew and drift"),
  disk: t("disk faults"),
});

function filtersOf(app: App): Filter[] {
  const { listed } = app.wasm;
  const wordIn = (words: Record<string, string>) => (value: string) => words[value] ?? value;
  const properties = listed.flatMap(({ falls, falls_names }) => falls.map((id, n) => [id, falls_names[n] ?? id]));
  return [
    { name: "track", label: t("Track"), of: (card) => [card.track], word: (id) => trackName(app, id) },
    { name: "kind", label: t("Kind#scenario"), of: (card) => [card.kind], word: wordIn(kinds()) },
    { name: "system", label: t("System"), of: (card) => [card.system], word: wordIn(Object.fromEntries(systemsOf(app))) },
    { name: "fault", label: t("Fault"), of: (card) => card.faults, word: wordIn(faults()) },
    { name: "level", label: t("Level"), of: (card) => [card.level], word: wordIn(levels()) },
    {
      name: "outcome",
      label: t("Outcome"),
      of: (card) => (card.kind === "exercise" ? [] : [card.mutants.length > 0 ? "falls" : "holds"]),
      word: wordIn({ falls: t("check fails"), holds: t("all checks pass") }),
    },
    {
      name: "property",
      label: t("Failed check"),
      any: t("any or none"),
      of: (card) => card.falls,
      word: wordIn(Object.fromEntries(properties.reverse())),
    },
  ];
}

/** All cards by track: each lesson followed by its variants, then the challenge, the incidents and further exercises. */
export function inTeachingOrder({ wasm: { listed, course } }: App): Card[] {
  const heads = course.tracks.flatMap((track) => [
    ...track.lessons,
    track.challenge,
    ...listed.filter((card) => ["incident", "exercise"].includes(card.kind) && card.track === track.id).map(({ id }) => id),
  ]);
  const place = (card: Card) => 2 * heads.indexOf(card.parent ?? card.id) + Number(card.parent !== null);
  return [...listed].sort((a, b) => place(a) - place(b));
}

/** The id and name of each system, in teaching order. */
const systemsOf = (app: App) => [...new Map(inTeachingOrder(app).map(({ system, system_name }) => [system, system_name]))];

export class Filters {
  #filters;
  /** Each filter's values by its name, in teaching order. */
  readonly values: Map<string, string[]>;
  /** Whether small screens and search results show the selects. */
  #expanded = false;

  constructor(private readonly host: Host) {
    this.#filters = filtersOf(host.app);
    const cards = inTeachingOrder(host.app);
    this.values = new Map(this.#filters.map(({ name, of }) => [name, [...new Set(cards.flatMap(of))]]));
  }

  /** The filters that the URL sets to a valid value. */
  chosen(query: URLSearchParams) {
    return this.#filters.flatMap(({ name, of, word }) => {
      const value = query.get(name) ?? "";
      if (!this.values.get(name)?.includes(value)) return [];
      return [{ word: word(value), matches: (card: Card) => of(card).includes(value) }];
    });
  }

  /** The labels under which the filters list a card. */
  labelsOf(card: Card) {
    return this.#filters.flatMap(({ of, word }) => of(card).map(word));
  }

  template(query: URLSearchParams) {
    const n = this.chosen(query).length;
    const toggle = () => {
      this.#expanded = !this.#expanded;
      this.host.draw();
    };
    return html`
      <button type="button" class="filters-toggle" aria-expanded=${this.#expanded} aria-controls="filters" @click=${toggle}>
        ${n > 0 ? t("Filter: {n} active", { n }) : t("Filter")}
      </button>
      <div class="filters" id="filters">${this.#filters.map((filter) => this.#select(filter, query.get(filter.name)))}</div>`;
  }

  #select(filter: Filter, chosen: string | null) {
    const values = this.values.get(filter.name) ?? [];
    const option = (value: string) => html`<option value=${value} .selected=${value === chosen}>${filter.word(value)}</option>`;
    // The section keeps the list on screen when the last filter is cleared.
    const change = ({ target }: Event) =>
      this.host.change({ section: "all", [filter.name]: (target as HTMLSelectElement).value });
    const group = ([label, values]: [string, string[]]) => html`<optgroup label=${label}>${values.map(option)}</optgroup>`;
    return html`
      <label class="field">${filter.label}
        <select @change=${change}>
          <option value="" .selected=${!values.includes(chosen ?? "")}>${filter.any ?? t("any")}</option>
          ${filter.name === "property" ? this.#bySystem(filter).map(group) : values.map(option)}
        </select>
      </label>`;
  }

  /** A filter's values grouped by system and sorted by name. Values that several systems share come first. */
  #bySystem({ of, word }: Filter) {
    const owners = new Map<string, string>();
    for (const card of this.host.app.wasm.listed)
      for (const value of of(card)) owners.set(value, (owners.get(value) ?? card.system) === card.system ? card.system : "");
    const sorted = [...owners.keys()].sort((a, b) => word(a).localeCompare(word(b), language()));
    const systems: [string, string][] = [["", t("Several systems")], ...systemsOf(this.host.app)];
    return systems
      .map(([system, name]): [string, string[]] => [name, sorted.filter((value) => owners.get(value) === system)])
      .filter(([, values]) => values.length > 0);
  }
}
