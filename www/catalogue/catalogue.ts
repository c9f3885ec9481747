/**
 * The scenario catalog, a layer over the whole page. The run keeps its position. Each card is one link.
 *
 * Search and filters are kept in the URL: `#scenarios?search=vote&level=first`. Unknown parameters are reported.
 */

import { CATALOGUE, formatAddress, isCatalogue, linkTo } from "../app/address.ts";
import type { App } from "../app/app.ts";
import type { OpenTrace } from "../app/runs.ts";
import type { ScenarioCard as Card } from "../netsplit.js";
import { openFile } from "../share/open-file.ts";
import { showTrace } from "../traces/open.ts";
import { openDialog } from "../ui/dialog.ts";
import { h, redraw, setText } from "../ui/dom.ts";
import { language, t } from "../ui/language.ts";
import { sentenceOf } from "../ui/notice.ts";
import { list, unchecked } from "../ui/words.ts";
import { pictureOf } from "./pictures.ts";
import { searchCards } from "./search.ts";

type Filter = { name: string; label: string; any: string; of: (card: Card) => string[]; word: (value: string) => string };

const levels: () => Record<string, string> = () => ({ first: t("beginner"), second: t("intermediate"), deep: t("advanced") });
const faults: () => Record<string, string> = () => ({
  crash: t("crashes"),
  pause: t("pauses"),
  cut: t("network partitions"),
  messages: t("lost and delayed messages"),
  clock: t("clock skew and drift"),
  disk: t("disk faults"),
});
const outcomes: () => Record<string, string> = () => ({ falls: t("property violated"), holds: t("all checks pass") });

const ON_A_SHELF = 6;

/** Groups scenarios with broken rules by violated property: largest group first, those without a property last. */
function byProperty(cards: Card[]) {
  const groups: Map<string, Card[]> = new Map();
  for (const card of cards.filter(({ mutants }) => mutants.length > 0)) {
    const [property = ""] = card.falls;
    groups.set(property, [...(groups.get(property) ?? []), card]);
  }
  return [...groups]
    .sort(([a, some], [b, others]) => Number(a === "") - Number(b === "") || others.length - some.length)
    .map(([, group]) => group);
}

/** The introductory shelf, the systems' shelves and the broken rules. `few` overrides which cards a shelf previews. */
const allShelves = ({
  wasm: { core },
}: App): { id: string; name: string; pick: (cards: Card[]) => Card[]; few?: (cards: Card[]) => Card[] }[] => [
  {
    id: "start",
    name: t("Start here"),
    pick: (cards) => cards.filter(({ start }) => start !== null).sort((a, b) => Number(a.start) - Number(b.start)),
  },
  ...(core?.shelves() ?? []).map(({ id, name, scenarios }) => ({
    id,
    name,
    pick: (cards: Card[]) => scenarios.flatMap((scenario) => cards.filter((card) => card.id === scenario)),
  })),
  {
    id: "break",
    name: t("Break a rule"),
    pick: (cards) => byProperty(cards).flat(),
    few: (cards) => byProperty(cards).flatMap(([card]) => card ?? []),
  },
];

/** The names of the violated properties. */
const fallsOf = (card: Card & { falls_names?: string[] }) => card.falls_names ?? card.falls;

/** Only a full build draws the pictures. Without them, cards show text only. */
let pictures = true;

let open: Catalogue | null = null;

/** Opens and closes the catalog as the URL changes. */
export function followCatalogue(app: App) {
  if (isCatalogue(location.hash)) open ??= new Catalogue(app);
}

/** Adds a history entry, so that Back closes the catalog. */
export function openCatalogue(app: App) {
  if (open) return;
  history.pushState({ over: app.address.opened }, "", CATALOGUE);
  followCatalogue(app);
}

class Catalogue {
  constructor(app: App) {
    this.#app = app;
    const follow = () => (isCatalogue(location.hash) ? this.read() : this.leave());
    addEventListener("popstate", follow);
    this.#dialog = openDialog(
      t("Scenarios"),
      (close) => [
        this.#form(),
        this.#wrong,
        h("div", { class: "row" }, this.#status, h("span", { class: "space" }), openFile(app, close)),
        this.#results,
      ],
      { layer: true },
    );
    const stop = app.on(["open"], () => this.#fill());
    this.#dialog.addEventListener("close", () => {
      open = null;
      stop();
      removeEventListener("popstate", follow);
      if (isCatalogue(location.hash)) this.#back();
    });
    this.read();
    // On a phone, the keyboard would cover half of the scenarios.
    if (!matchMedia("(pointer: coarse)").matches) this.#search.focus();
  }

  #app;
  /** Filters with more than one value. Empty until the scenarios load. */
  #filters: Filter[] = [];
  #dialog;
  #search = h("input", { type: "search", oninput: () => this.#changed() });
  #selects: Map<string, HTMLSelectElement> = new Map();
  #filterPlace = h("div", { class: "filters-more", id: "filters" });
  /** Expands the filters on small screens. */
  #more = h("button", {
    type: "button",
    "aria-expanded": "false",
    "aria-controls": "filters",
    onclick: () => this.#more.setAttribute("aria-expanded", String(this.#more.ariaExpanded === "false")),
  });
  /** Reports invalid URL parameters. */
  #wrong = h("p", { role: "status", hidden: true });
  #status = h("p", { role: "status", class: "muted" });
  #results = h("div", { class: "shelves" });
  /** The expanded shelf, if any. */
  #shelf: string | null = null;

  /** Applies the URL's search and filters. */
  read() {
    const query = new URLSearchParams(location.hash.slice(CATALOGUE.length + 1));
    this.#search.value = query.get("search") ?? "";
    this.#fill(query);
  }

  /** Fills in the scenarios once the lab has loaded, and keeps any search text. */
  #fill(query = new URLSearchParams(location.hash.slice(CATALOGUE.length + 1))) {
    if (this.#filters.length === 0) {
      this.#filters = this.#allFilters().filter((filter) => this.#values(filter).length > 1);
      this.#filterPlace.replaceChildren(...this.#filters.map((filter) => this.#select(filter)));
    }
    this.#shelf = allShelves(this.#app).find((shelf) => shelf.id === query.get("shelf"))?.id ?? null;
    for (const [name, select] of this.#selects) {
      select.value = query.get(name) ?? "";
      if (select.selectedIndex < 0) select.value = "";
    }
    this.#tell(query);
    this.#draw();
  }

  #tell(query: URLSearchParams) {
    if (this.#filters.length === 0) return;
    const known = new Map(this.#allFilters().map((filter) => [filter.name, this.#values(filter)]));
    known.set(
      "shelf",
      allShelves(this.#app).map(({ id }) => id),
    );
    const wrong = [...query].flatMap(([name, value]) => {
      const values = known.get(name);
      if (name === "search" || values?.includes(value)) return [];
      return [values ? { name, value, known: values } : { name }];
    });
    setText(this.#wrong, sentenceOf(wrong));
    this.#wrong.hidden = wrong.length === 0;
  }

  /** Closes the catalog after the URL has changed. */
  leave() {
    this.#dialog.close();
  }

  /** Returns to the open run's URL. */
  #back() {
    if (history.state?.over === this.#app.address.opened) history.back();
    else history.replaceState(null, "", `${location.pathname}${location.search}${this.#app.address.opened}`);
  }

  #allFilters(): Filter[] {
    const property = (id: string) => {
      const card = this.#app.wasm.catalogue.find((each) => each.falls.includes(id));
      return (card && fallsOf(card)[card.falls.indexOf(id)]) ?? id;
    };
    const system = (id: string) => this.#app.wasm.catalogue.find((each) => each.system === id)?.system_name ?? id;
    return [
      { name: "system", label: t("System"), any: t("any"), of: (card) => [card.system], word: system },
      { name: "fault", label: t("Fault"), any: t("any"), of: (card) => card.faults, word: (fault) => faults()[fault] ?? fault },
      { name: "property", label: t("Violated property"), any: t("any or none"), of: (card) => card.falls, word: property },
      { name: "level", label: t("Level"), any: t("any"), of: (card) => [card.level], word: (level) => levels()[level] ?? level },
      {
        name: "outcome",
        label: t("Outcome"),
        any: t("any"),
        of: (card) => [card.mutants.length > 0 ? "falls" : "holds"],
        word: (outcome) => outcomes()[outcome] ?? outcome,
      },
    ];
  }

  /** A filter's values, in scenario order. */
  #values(filter: Filter) {
    return [...new Set(this.#app.wasm.catalogue.flatMap(filter.of))];
  }

  #select(filter: Filter) {
    const options =
      filter.name === "property"
        ? this.#bySystem(filter)
        : this.#values(filter).map((value) => h("option", { value }, filter.word(value)));
    const element = h("select", { onchange: () => this.#changed() }, h("option", { value: "" }, filter.any), ...options);
    this.#selects.set(filter.name, element);
    return h("label", { class: "field" }, filter.label, element);
  }

  /** Options grouped by system and sorted by name. Values that several systems share come first. */
  #bySystem({ of, word }: Filter) {
    const owners = new Map<string, string>();
    for (const card of this.#app.wasm.catalogue)
      for (const value of of(card)) owners.set(value, (owners.get(value) ?? card.system) === card.system ? card.system : "");
    const sorted = [...owners.keys()].sort((a, b) => word(a).localeCompare(word(b), language()));
    return [["", t("Several systems")], ...this.#systems()].flatMap(([system, label]) => {
      const options = sorted.filter((value) => owners.get(value) === system).map((value) => h("option", { value }, word(value)));
      return options.length > 0 ? [h("optgroup", { label }, options)] : [];
    });
  }

  #form() {
    return h(
      "form",
      { class: "filters", role: "search", "aria-label": t("Scenarios"), onsubmit: (event: Event) => event.preventDefault() },
      h("label", { class: "field" }, t("Search"), this.#search),
      this.#more,
      this.#filterPlace,
    );
  }

  #changed() {
    // Keep the URL's filters until the scenarios load.
    const query = new URLSearchParams(this.#filters.length > 0 ? "" : location.hash.slice(CATALOGUE.length + 1));
    query.delete("search");
    if (this.#search.value.trim()) query.set("search", this.#search.value.trim());
    for (const [name, select] of this.#selects) if (select.value) query.set(name, select.value);
    if (this.#shelf) query.set("shelf", this.#shelf);
    const words = query.toString();
    history.replaceState(history.state, "", words ? `${CATALOGUE}?${words}` : CATALOGUE);
    this.#tell(query);
    this.#draw();
  }

  #clear() {
    this.#search.value = "";
    for (const select of this.#selects.values()) select.value = "";
    this.#shelf = null;
    this.#changed();
    this.#search.focus();
  }

  #showShelf(id: string) {
    this.#shelf = id;
    this.#changed();
    this.#results.querySelector("a")?.focus();
  }

  #draw() {
    if (this.#filters.length === 0) return setText(this.#status, t("Loading the lab"));
    const words = this.#search.value.toLowerCase().split(/\s+/).filter(Boolean);
    const chosen = this.#filters.flatMap((filter) => {
      const value = this.#selects.get(filter.name)?.value;
      return value ? [{ filter, value }] : [];
    });
    const found = searchCards(
      this.#app,
      this.#app.wasm.catalogue.filter((card) => chosen.every(({ filter, value }) => filter.of(card).includes(value))),
      this.#search.value,
      (card) => this.#filters.flatMap((filter) => filter.of(card).map(filter.word)),
    );
    const filtered = words.length > 0 || chosen.length > 0;
    setText(this.#more, chosen.length > 0 ? t("Filter: {n} active", { n: chosen.length }) : t("Filter"));
    const shelves = allShelves(this.#app)
      .filter((shelf) => this.#shelf === null || shelf.id === this.#shelf)
      .map((shelf) => ({ ...shelf, cards: shelf.pick(found) }))
      .filter((shelf) => shelf.cards.length > 0);
    const sought = [
      ...(words.length > 0 ? [t('"{text}"', { text: this.#search.value.trim() })] : []),
      ...chosen.map(({ filter, value }) => filter.word(value)),
    ];
    const shown = this.#shelf === null ? found.length : (shelves[0]?.cards.length ?? 0);
    setText(this.#status, t("{n} {n|scenario|scenarios}", { n: shown }));
    this.#status.hidden = shown === 0;
    redraw(this.#results, [words, chosen.map(({ value }) => value), this.#shelf], () => {
      if (shown === 0) {
        return [
          h("p", { role: "status" }, t("No scenario matches {sought}.", { sought: list(sought) })),
          h("button", { type: "button", onclick: () => this.#clear() }, t("Clear the filter")),
        ];
      }
      if (filtered && this.#shelf === null) return [this.#cards(found)];
      const files = this.#shelf === null && this.#files();
      const drawn = shelves.map((shelf) => {
        const all = this.#shelf !== null || shelf.cards.length <= ON_A_SHELF;
        return h(
          "section",
          null,
          h("h3", null, shelf.name),
          this.#cards(all ? shelf.cards : (shelf.few?.(shelf.cards) ?? shelf.cards).slice(0, ON_A_SHELF)),
          !all &&
            h(
              "button",
              { type: "button", class: "quiet", onclick: () => this.#showShelf(shelf.id) },
              t("All {n}", { n: shelf.cards.length }),
            ),
          this.#shelf !== null && h("button", { type: "button", class: "quiet", onclick: () => this.#clear() }, t("All topics")),
        );
      });
      return [drawn[0], this.#shelf === null && this.#emptyClusters(), ...drawn.slice(1), files];
    });
  }

  /** The id and name of each system, in the order of the shelves. */
  #systems() {
    const { catalogue, core } = this.#app.wasm;
    const cards = (core?.shelves() ?? []).flatMap(({ scenarios }) => catalogue.filter(({ id }) => scenarios.includes(id)));
    return [...new Map(cards.map(({ system, system_name }) => [system, system_name]))];
  }

  #emptyClusters() {
    const link = ([id, name]: [string, string]) =>
      h(
        "li",
        null,
        h(
          "a",
          {
            href: linkTo(id),
            "aria-label": t("Empty cluster: {name}", { name }),
            onclick: (event: MouseEvent) => this.#choose(event, id),
          },
          name,
        ),
      );
    return h(
      "section",
      null,
      h("h3", null, t("Start with an empty cluster")),
      h("ul", { class: "empty-clusters" }, this.#systems().map(link)),
    );
  }

  /** Imported traces, held in memory until the page closes. */
  #files() {
    const { traces } = this.#app.runs;
    if (traces.length === 0) return false;
    const card = (trace: OpenTrace) => {
      const { executions, partial } = trace.file.about();
      const show = () => {
        this.#dialog.close();
        void showTrace(this.#app, trace);
      };
      const events = executions.reduce((sum, { events }) => sum + events, 0);
      const about = [t("Imported"), partial && t("Partial"), t("{n} {n|event|events}", { n: events })].filter(
        (part) => part !== false,
      );
      return h(
        "li",
        { class: "card" },
        h(
          "button",
          { type: "button", onclick: show, "aria-current": trace === this.#app.runs.trace ? "page" : null },
          h("strong", null, trace.name),
          h("small", null, about.join(", ")),
        ),
      );
    };
    return h("section", null, h("h3", null, t("Your files")), h("ul", { class: "cards" }, traces.map(card)));
  }

  #cards(cards: Card[]) {
    return h(
      "ul",
      { class: "cards" },
      cards.map((card) => h("li", { class: "card" }, this.#card(card))),
    );
  }

  #card(card: Card) {
    const open = card.id === this.#app.run.scenario?.id;
    return h(
      "a",
      {
        href: linkTo(card.id),
        "aria-current": open ? "page" : null,
        onclick: (event: MouseEvent) => this.#choose(event, card.id),
      },
      pictures && this.#picture(card),
      h("strong", null, card.title),
      h("span", null, card.question),
      h("small", null, `${card.system_name}, ${card.minutes} min, ${levels()[card.level] ?? card.level}`),
      h("small", null, this.#placeOf(card)),
      card.falls.length > 0 &&
        h("small", null, unchecked()[card.falls[0] ?? ""] ?? t("Violates: {properties}", { properties: list(fallsOf(card)) })),
      open && h("small", null, t("Currently open")),
    );
  }

  /** A lesson's number, or the lesson that a variant belongs to. */
  #placeOf({ lesson, parent }: Card) {
    if (lesson !== null) return t("Lesson {n}", { n: lesson });
    return `${t("A variant of:")} ${this.#app.wasm.catalogue.find(({ id }) => id === parent)?.title}`;
  }

  #picture(card: Card) {
    const theme = this.#app.look.theme === "dark" ? "dark" : "light";
    const lost = () => {
      pictures = false;
      for (const each of this.#results.querySelectorAll("img")) each.remove();
    };
    return h("img", {
      src: pictureOf(card.id, theme),
      alt: "",
      width: 480,
      height: 300,
      loading: "lazy",
      decoding: "async",
      onerror: lost,
    });
  }

  /** Moves the focus to the question once the chosen scenario opens. */
  #readOn() {
    const stop = this.#app.on(["open"], () => {
      stop();
      (document.querySelector("netsplit-story h2") as HTMLElement | null)?.focus();
    });
  }

  #choose(event: MouseEvent, id: string) {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey || event.button !== 0) return;
    event.preventDefault();
    this.#readOn();
    const address = formatAddress(id, null);
    // Replace the catalog's history entry, so that Back returns to the previous run.
    if (address !== this.#app.address.opened) {
      location.replace(address);
      return;
    }
    history.replaceState(null, "", address);
    this.leave();
    this.#app.navigation.visit(id);
  }
}
