/** What the catalog shows below its search field: the playgrounds and the course, a section, or the results of a search. */

import { html } from "lit-html";
import { CATALOGUE } from "../../app/address/address.ts";
import { t } from "../../base/language.ts";
import type { Host } from "./cards.ts";
import { Course } from "./course.ts";
import { Entrances, sections } from "./entrances.ts";
import { Filters } from "./filters.ts";
import { listing } from "./listing.ts";
import { ownTrackRow } from "./own-track-row.ts";
import { playgroundLinks } from "./playgrounds.ts";

export class Content {
  #course;
  #entrances;
  /** Null until the scenarios load. */
  #filters: Filters | null = null;
  /** The sections shown so far. They keep their state while the reader searches. */
  #sections = new Map<string, unknown>();

  constructor(
    private readonly host: Host,
    private readonly backToCourse: (event: MouseEvent) => void,
  ) {
    this.#course = new Course(host);
    this.#entrances = new Entrances(host);
  }

  get #loadedFilters() {
    return this.host.app.wasm.catalogue.length > 0 ? (this.#filters ??= new Filters(this.host)) : null;
  }

  /** The URL's invalid parameters. None are known until the scenarios load. */
  problems(query: URLSearchParams) {
    const filters = this.#loadedFilters;
    if (!filters) return [];
    const known = new Map([...filters.values, ["section", Object.keys(sections())]]);
    return [...query].flatMap(([name, value]) => {
      const values = known.get(name);
      if (name === "search" || values?.includes(value)) return [];
      return [values ? { name, value, known: values } : { name }];
    });
  }

  view(query: URLSearchParams) {
    const { host } = this;
    const filters = this.#loadedFilters;
    const front = (course: unknown) =>
      html`${playgroundLinks(host)}<div class="course">${course}</div>${this.#entrances.template()}`;
    if (!filters) return { status: t("Loading the lab"), content: front(null) };
    const section = query.get("section") ?? "";
    const back = html`<a class="to-course" href=${location.pathname + location.search + CATALOGUE} @click=${this.backToCourse}>${t("Back to the course")}</a>`;
    if (section === "all" || query.get("search") || filters.chosen(query).length > 0) {
      const { status, content } = listing(host, filters, query);
      return { status, content: html`${back}${content}` };
    }
    const status = this.#course.summary();
    const { draw, needsTools } = sections()[section] ?? {};
    if (!draw) return { status, content: front(html`${ownTrackRow(host)}${this.#course.template()}`) };
    if (needsTools && !host.app.wasm.tools) return { status: t("Loading the lab"), content: html`${back}` };
    const content = this.#sections.get(section) ?? draw(host);
    if (content instanceof Node) this.#sections.set(section, content);
    return { status, content: html`${back}${content}` };
  }
}
