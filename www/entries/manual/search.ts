/** The manual's search dialog. It loads the entries of the manual and the course when it first opens. */

import { h } from "../../base/dom.ts";
import { courseEntries, type Entry, manualEntries, type Site } from "../../course/search/entries.ts";
import { excerpt } from "../../course/search/excerpt.ts";
import { Finder, type Query } from "../../course/search/finder.ts";

const LABELS: Partial<Record<Entry["kind"], string>> = {
  lesson: "Lesson",
  scenario: "Scenario",
  playground: "Playground",
  term: "Glossary",
  question: "Interview question",
};

/** @param leadsToLab is false in the manual of an embed without links */
export function offerSearch(site: Site, leadsToLab = true) {
  const search = new SearchDialog(site, leadsToLab);
  const button = document.getElementById("manual-search") as HTMLElement;
  button.hidden = false;
  button.addEventListener("click", () => search.open());
  addEventListener("keydown", (event) => {
    if (event.key !== "k" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    search.open();
  });
}

class SearchDialog {
  readonly #dialog = document.querySelector("dialog") as HTMLDialogElement;
  readonly #input = this.#dialog.querySelector("input") as HTMLInputElement;
  readonly #status = this.#dialog.querySelector("p") as HTMLElement;
  readonly #list = this.#dialog.querySelector("ol") as HTMLElement;
  readonly #site: Site;
  readonly #leadsToLab: boolean;
  #finder: Promise<Finder> | null = null;

  constructor(site: Site, leadsToLab: boolean) {
    this.#leadsToLab = leadsToLab;
    this.#site = site;
    this.#input.addEventListener("input", () => this.#update());
    this.#dialog.addEventListener("keydown", (event) => this.#onKey(event));
    this.#dialog.addEventListener("click", ({ target }) => {
      const isBackdrop = target === this.#dialog;
      if (isBackdrop || (target as Element).closest("a, button")) this.#dialog.close();
    });
  }

  open() {
    if (!this.#dialog.open) this.#dialog.showModal();
    this.#input.select();
    void this.#update();
  }

  async #load() {
    this.#status.textContent = "Loading…";
    const entries = await Promise.all([courseEntries(this.#site, "en"), manualEntries(this.#site)]);
    return Finder.of(entries.flat().filter(({ file }) => this.#leadsToLab || file.startsWith("docs/")));
  }

  async #update() {
    this.#finder ??= this.#load();
    const finder = await this.#finder.catch(() => null);
    if (!finder) {
      this.#finder = null;
      this.#status.textContent = "The search could not be loaded. Check your connection, and type to try again.";
      return;
    }
    const typed = this.#input.value.trim();
    const query = finder.read(typed);
    const hits = finder.find(typed);
    const found = hits.map(({ entry }) => entry);
    // A reader of the manual who types a page's title wants that page.
    const pages = found.filter(({ id, title }) => id === "top" && title.toLowerCase() === query.text.toLowerCase());
    const entries = [...new Set([...pages, ...found])];
    this.#status.textContent = summary(typed, query, entries.length, pages.length === 0 && hits[0]?.isWeak === true);
    this.#list.replaceChildren(...entries.map((entry) => this.#item(entry, query, finder)));
  }

  #item(entry: Entry, query: Query, finder: Finder) {
    const { file, id } = entry.kind === "term" ? guideTo(entry, finder) : entry;
    const href = `${this.#site.pageUrl(file)}#${id}`;
    const text = h("span", null, excerpt(entry, query.words, finder.words));
    return h("li", null, h("a", { href }, h("strong", null, entry.title), placeOf(entry), text));
  }

  #onKey(event: KeyboardEvent) {
    if (event.isComposing) return;
    const stops: HTMLElement[] = [this.#input, ...this.#list.querySelectorAll("a")];
    const at = stops.indexOf(event.target as HTMLElement);
    if (event.key === "ArrowDown") stops[at + 1]?.focus();
    else if (event.key === "ArrowUp") stops[at - 1]?.focus();
    else if (event.key === "Enter" && at === 0) void this.#openFirstHit();
    else if (event.key === "Escape") this.#dialog.close();
    else return;
    event.preventDefault();
  }

  /** A quick reader presses Enter before the text has loaded. */
  async #openFirstHit() {
    await this.#update();
    if (this.#dialog.open) this.#list.querySelector("a")?.click();
  }
}

/** The section that explains a glossary term best, or else the term itself. A system's own term stays on that system's page. */
function guideTo(term: Entry, finder: Finder) {
  const isShared = term.within === "";
  const [best] = finder.find(term.title, ({ kind, file }) => kind === "guide" && (isShared || file === term.file));
  return best && finder.words.mentions(best.entry.text, term.title) ? best.entry : term;
}

function placeOf({ kind, title, within }: Entry) {
  const label = LABELS[kind];
  if (label) return within ? ` ${label} · ${within}` : ` ${label}`;
  return within === title ? null : ` in ${within}`;
}

function summary(typed: string, { text, unknown, gap }: Query, count: number, isWeak: boolean) {
  if (typed === "") return "Type a question, a subject, a setting or a scenario's id.";
  if (gap) return `The lab does not cover ${gap.topic}.`;
  if (count === 0) return `Nothing was found for “${typed}”.`;
  if (unknown.length > 0) return `Nothing was found for “${unknown.join("”, “")}”. These results match the other words.`;
  if (isWeak) return "No close match was found. These results may not answer your question.";
  const results = count === 1 ? "1 result" : `${count} results`;
  return text === typed ? results : `${results} for “${text}”`;
}
