/**
 * The texts that the user has typed into a form. They outlive the tab, and whatever replaces them can be undone.
 *
 * Its name holds no translated text. A draft holds only typed texts. The form supplies all others, such as an example or a random question.
 */

import { isEmbed, Store } from "./storage.ts";

/** By the name of their field. */
export type Texts = Record<string, string>;

/** The most characters in a stored value. A pasted log must not fill the storage that the reader's code needs. */
const STORED_MAX = 300_000;
const REPLACED_MAX = 30;

const typed = new Store("localStorage", "netsplit.draft.");
/** For each draft, a JSON list of its earlier texts, with the newest first. */
const replaced = new Store("localStorage", "netsplit.replaced-draft.");

// Only the browser's question protects a text that could not be stored.
addEventListener("beforeunload", (event) => {
  if (!isEmbed() && typed.keys().some((name) => typed.isUnsaved(name))) event.preventDefault();
});

export class Draft {
  /** The texts as this tab shows them. */
  #texts: Texts;
  /** Called after each change. */
  onChange = () => {};

  /** @param name the same in every language */
  constructor(readonly name: string) {
    this.#texts = this.#stored;
  }

  get texts(): Readonly<Texts> {
    return this.#texts;
  }

  get isEmpty() {
    return isBlank(this.#texts);
  }

  get canRestore() {
    return this.#replaced.length > 0;
  }

  /** Other fields keep what another tab has typed. Its text for this field stays restorable. */
  set(field: string, text: string) {
    const stored = this.#stored;
    const theirs = stored[field];
    if (theirs !== undefined && theirs !== this.#texts[field] && theirs !== text) this.#keep([stored, ...this.#replaced]);
    this.#texts = { ...this.#texts, [field]: text };
    this.#store({ ...this.#texts, ...stored, [field]: text });
  }

  /** Replaces all texts. The previous ones stay restorable. */
  replace(texts: Texts = {}) {
    this.#keep([this.#texts, this.#stored, ...this.#replaced], texts);
    this.#texts = texts;
    this.#store(texts);
  }

  /** Brings back the texts that were replaced last. The current ones go to the end of the line, so further calls visit all. */
  restore() {
    const [last, ...older] = this.#replaced;
    if (!last) return;
    this.#keep([...older.slice(0, REPLACED_MAX - 2), this.#texts, this.#stored], last);
    this.#texts = last;
    this.#store(last);
  }

  get #stored(): Texts {
    return textsIn(typed.get(this.name));
  }

  get #replaced(): Texts[] {
    return replaced.list(this.name).map(textsIn);
  }

  #store(texts: Texts) {
    const json = Object.keys(texts).length > 0 ? JSON.stringify(texts) : null;
    typed.set(this.name, json, (json?.length ?? 0) <= STORED_MAX);
    this.onChange();
  }

  /** @param shown needs no place in the list */
  #keep(versions: Texts[], shown: Texts = {}) {
    const distinct = new Set(versions.filter((texts) => !isBlank(texts)).map((texts) => JSON.stringify(texts)));
    distinct.delete(JSON.stringify(shown));
    storeNewest(replaced, this.name, [...distinct]);
  }
}

/** Stores a list that begins with its newest text. Those that exceed the storage's limit last only for this visit. */
export function storeNewest(store: Store, key: string, texts: string[]) {
  const newest = texts.slice(0, REPLACED_MAX);
  const fitting: string[] = [];
  let room = STORED_MAX;
  for (const text of newest) {
    if (text.length > room) continue;
    fitting.push(text);
    room -= text.length;
  }
  store.set(key, fitting.length > 0 ? JSON.stringify(fitting) : null);
  if (fitting.length < newest.length) store.set(key, JSON.stringify(newest), false);
}

const isBlank = (texts: Texts) => Object.values(texts).every((text) => text.trim() === "");

function textsIn(json: string | null): Texts {
  try {
    const entries = Object.entries(JSON.parse(json ?? "{}"));
    return Object.fromEntries(entries.filter(([, text]) => typeof text === "string")) as Texts;
  } catch {
    return {};
  }
}
