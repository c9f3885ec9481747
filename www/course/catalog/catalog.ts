/**
 * The scenario catalog, a layer over the whole page. The run keeps its position. It opens with the course.
 *
 * The URL holds the section, the search and the filters: `#scenarios?section=all&search=vote&level=first`. Unknown parameters
 * are reported.
 */

import { html, render } from "lit-html";
import { CATALOGUE, formatAddress, isCatalogue } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { openDialog } from "../../app/elements/dialog.ts";
import { sentenceOf } from "../../app/elements/notice.ts";
import { onProgress } from "../../app/progress/progress.ts";
import { setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { goBack, pushEntry, replaceEntry, updateEntry, visitHash } from "../../base/session-history.ts";
import { tracked } from "../../base/settled.ts";
import { courseParts } from "../on-demand.ts";
import { focusNextRun } from "../run-focus.ts";
import type { Host } from "./cards.ts";
import type { Content } from "./content.ts";
import { lineIcon } from "./line-icon.ts";

type App = Parts<
  "frames" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "address" | "runs" | "navigation" | "code"
>;

const SEARCH_ICON = "M17 10a7 7 0 1 1-14 0 7 7 0 0 1 14 0M15 15l6 6";

let open: Catalogue | null = null;

/** Opens and closes the catalog as the URL changes. */
export function followCatalogue(app: App) {
  if (isCatalogue(location.hash)) open ??= new Catalogue(app);
}

/** Adds a history entry, so that Back closes the catalog. */
export function openCatalogue(app: App) {
  if (open) return;
  pushEntry({ over: app.address.opened }, CATALOGUE);
  followCatalogue(app);
}

const addressOf = (query: URLSearchParams) => (String(query) ? `${CATALOGUE}?${query}` : CATALOGUE);

/** Whether the browser should handle a click on a link, for example to open a new tab. */
export const isForBrowser = (event: MouseEvent) =>
  event.ctrlKey || event.metaKey || event.shiftKey || event.altKey || event.button !== 0;

/** Whether the current history entry is a section that was entered from the course, which is the entry before it. */
const cameFromCourse = () => history.state?.fromCourse === true;

class Catalogue implements Host {
  #dialog;
  #query = new URLSearchParams();
  #search = Object.assign(document.createElement("input"), {
    type: "search",
    ariaLabel: t("Search"),
    placeholder: t("Search: CAP, fencing token, retry storm…"),
    oninput: () => this.change({ search: this.#search.value.trim() }),
  });
  /** The reader's progress, or the number of results. */
  #status = Object.assign(document.createElement("p"), { role: "status", className: "catalogue-status" });
  /** Reports invalid URL parameters. */
  #wrong = Object.assign(document.createElement("p"), { role: "status", hidden: true });
  #place = Object.assign(document.createElement("div"), { className: "catalogue-content" });
  /** Null until its bundle has loaded. */
  #content: Content | null = null;

  constructor(readonly app: App) {
    const form = html`<form role="search" aria-label=${t("Course")} @submit=${(event: Event) => event.preventDefault()}>
      ${lineIcon(SEARCH_ICON)}${this.#search}
    </form>`;
    const content = html`${this.#status}${form}${this.#wrong}<netsplit-download></netsplit-download>${this.#place}`;
    this.#dialog = openDialog(t("Course"), () => content, { layer: true, isAddressed: true });
    const follow = () => (isCatalogue(location.hash) ? this.#read() : this.close());
    addEventListener("popstate", follow);
    const stops = [app.on(["open"], () => this.draw()), onProgress(() => this.draw())];
    this.#dialog.addEventListener("close", () => {
      open = null;
      for (const stop of stops) stop();
      removeEventListener("popstate", follow);
      if (isCatalogue(location.hash)) this.#returnToRun();
    });
    courseParts.use(({ CatalogueContent }) => {
      this.#content = new CatalogueContent(this, (event) => this.#backToCourse(event));
      this.draw();
    });
    // The cards' pictures and some sections need the full module. The error screen reports a browser that cannot run it.
    tracked(app.wasm.useFull()).then(
      () => this.#dialog.open && !app.run.failure && this.draw(),
      () => {},
    );
    this.#read();
    // On a phone, the keyboard would cover half of the scenarios.
    if (!matchMedia("(pointer: coarse)").matches) this.#search.focus();
  }

  close() {
    this.#dialog.close();
  }

  /** Shows what the URL asks for. The focus moves to a section's heading, or back to the section's entrance. */
  #read() {
    const left = this.#query.get("section");
    this.#query = withoutShelf(new URLSearchParams(location.hash.slice(CATALOGUE.length + 1)));
    this.#search.value = this.#query.get("search") ?? "";
    this.draw();
    if (this.#query.get("section") === left && this.#dialog.contains(document.activeElement)) return;
    this.#dialog.scrollTop = 0;
    const entrances = [...this.#place.querySelectorAll<HTMLElement>("[data-section]")];
    const target =
      entrances.find(({ dataset }) => dataset.section === left) ??
      this.#place.querySelector<HTMLElement>("section > h3, .track button");
    if (target?.matches("h3")) target.tabIndex = -1;
    target?.focus();
  }

  change(parameters: Record<string, string>) {
    for (const { name } of this.#content?.problems(this.#query) ?? []) this.#query.delete(name);
    for (const [name, value] of Object.entries(parameters)) {
      if (value) this.#query.set(name, value);
      else this.#query.delete(name);
    }
    updateEntry(history.state, addressOf(this.#query));
    this.draw();
  }

  clearSearch() {
    const section = this.#query.get("section");
    replaceEntry(history.state, addressOf(new URLSearchParams(section ? { section } : {})));
    this.#read();
    this.#search.focus();
  }

  enter(event: MouseEvent, section: string) {
    if (isForBrowser(event)) return;
    event.preventDefault();
    // The course is the entry before a section, also if the link was among search results.
    if (!cameFromCourse()) {
      replaceEntry(history.state, CATALOGUE);
      pushEntry({ over: history.state?.over, fromCourse: true });
    }
    replaceEntry(history.state, addressOf(new URLSearchParams({ section })));
    this.#read();
  }

  #backToCourse(event: MouseEvent) {
    if (isForBrowser(event)) return;
    event.preventDefault();
    if (cameFromCourse()) return goBack();
    replaceEntry(history.state, CATALOGUE);
    this.#read();
  }

  #returnToRun() {
    const { opened } = this.app.address;
    if (history.state?.over === opened) goBack(cameFromCourse() ? 2 : 1);
    else updateEntry(null, `${location.pathname}${location.search}${opened}`);
  }

  choose(event: MouseEvent, id: string) {
    if (isForBrowser(event)) return;
    event.preventDefault();
    if (!cameFromCourse() || formatAddress(id, null) !== this.app.address.opened) return this.#open(id);
    // Leave the section's history entry first.
    addEventListener("popstate", () => this.#open(id), { once: true });
    goBack();
  }

  /** Replaces the catalog's history entry, so that Back returns to the previous run. A search and a section keep theirs. */
  #open(id: string) {
    focusNextRun(this.app);
    const address = formatAddress(id, null);
    const isList = this.#query.get("search") || this.#query.get("section");
    if (isList && address !== this.app.address.opened) return visitHash(address);
    if (address !== this.app.address.opened) return location.replace(address);
    replaceEntry(null, address);
    this.close();
    this.app.navigation.visit(id);
  }

  draw() {
    const problems = this.#content?.problems(this.#query) ?? [];
    setText(this.#wrong, sentenceOf(problems));
    this.#wrong.hidden = problems.length === 0;
    const { status, content } = this.#content?.view(this.#query) ?? { status: t("Loading the lab"), content: null };
    setText(this.#status, status);
    render(content, this.#place);
  }
}

/** Replaces the `shelf` parameter of older URLs with the filter that lists the same scenarios. Those of the former tour open the course. */
function withoutShelf(query: URLSearchParams) {
  if (query.get("track") === "tour") query.delete("track");
  const shelf = query.get("shelf");
  if (shelf === null) return query;
  query.delete("shelf");
  if (shelf === "break") query.set("outcome", "falls");
  else if (shelf !== "start") query.set("track", shelf);
  return query;
}
