/** The manual's search dialog. It loads the text of all pages when it first opens. */

import type * as Files from "../app/files.ts";
import { type Child, h } from "../ui/dom.ts";
import { Finder, type Hit, termsOf } from "./finder.ts";

/** The way to the site's files, which differs in `netsplit.html`. */
type Site = Pick<typeof Files, "fetchFile" | "pageUrl">;

const HITS_MAX = 30;
const EXCERPT_WORDS = 26;
const WORDS_BEFORE_MATCH = 6;

export function offerSearch(site: Site) {
  const search = new SearchDialog(site);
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
  #finder: Promise<Finder> | null = null;

  constructor(site: Site) {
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
    const response = await this.#site.fetchFile("docs/search.json");
    return Finder.of(await response.json());
  }

  async #update() {
    this.#finder ??= this.#load();
    const finder = await this.#finder.catch(() => null);
    if (!finder) {
      this.#finder = null;
      this.#status.textContent = "The search could not be loaded. Check your connection, and type to try again.";
      return;
    }
    const query = this.#input.value.trim();
    const hits = finder.find(query);
    this.#status.textContent = summary(query, hits.length);
    this.#list.replaceChildren(...hits.slice(0, HITS_MAX).map((hit) => this.#item(hit)));
  }

  #item({ entry, terms }: Hit) {
    const href = `${this.#site.pageUrl(entry.file)}#${entry.id}`;
    const place = entry.kind === "page" ? null : ` in ${entry.within}`;
    return h("li", null, h("a", { href }, h("strong", null, entry.title), place, h("span", null, excerpt(entry.text, terms))));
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

function summary(query: string, count: number) {
  if (query === "") return "Type a subject, a setting or a scenario's id.";
  if (count === 0) return `Nothing was found for “${query}”. Try fewer words.`;
  if (count === 1) return "1 result";
  return count > HITS_MAX ? `The best ${HITS_MAX} of ${count} results` : `${count} results`;
}

/** The words around the first match, with all matches marked. */
function excerpt(text: string, terms: string[]): Child[] {
  const words = text.split(" ");
  const start = Math.max(0, words.findIndex((word) => matches(word, terms)) - WORDS_BEFORE_MATCH);
  const end = start + EXCERPT_WORDS;
  const parts: Child[] = start > 0 ? ["… "] : [];
  for (const word of words.slice(start, end)) parts.push(matches(word, terms) ? h("mark", null, word) : word, " ");
  if (end < words.length) parts.push("…");
  return parts;
}

function matches(word: string, terms: string[]) {
  return termsOf(word).some((term) => terms.includes(term));
}
