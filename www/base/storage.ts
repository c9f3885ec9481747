/** Texts in the browser's storage. If the browser refuses to store them, they are kept in memory for this visit. */

export const isEmbed = () => "embed" in document.documentElement.dataset;

/** Whether the page is an embed whose host keeps the reader's work, so that nothing of it may stay in the browser. */
export const storesNothing = () => isEmbed() && new URLSearchParams(location.search).get("storage") === "0";

export class Store {
  /** The values that could not be stored. Null marks one that could not be removed. */
  #unsaved = new Map<string, string | null>();

  /**
   * @param prefix the beginning of every key in the storage
   * @param options without `inEmbeds`, an embed uses only its memory
   */
  constructor(
    private readonly area: "localStorage" | "sessionStorage",
    readonly prefix: string,
    private readonly options = { inEmbeds: false },
  ) {
    // The host deletes what an earlier release has stored, but this visit may still need it.
    if (storesNothing()) for (const key of this.#storedKeys()) this.#unsaved.set(key, this.get(key));
  }

  get(key: string): string | null {
    const unsaved = this.#unsaved.get(key);
    if (unsaved !== undefined) return unsaved;
    try {
      return this.#storage.getItem(this.prefix + key);
    } catch {
      return null;
    }
  }

  /** The texts of a value that is a JSON list. */
  list(key: string): string[] {
    try {
      return JSON.parse(this.get(key) ?? "[]").filter((text: unknown) => typeof text === "string");
    } catch {
      return [];
    }
  }

  /**
   * @param value null removes the key
   * @param mayStore if false, the stored value stays, and the new one is only in memory
   */
  set(key: string, value: string | null, mayStore = true) {
    this.#unsaved.set(key, value);
    if (!mayStore || storesNothing()) return;
    try {
      if (value === null) this.#storage.removeItem(this.prefix + key);
      else this.#storage.setItem(this.prefix + key, value);
      this.#unsaved.delete(key);
    } catch {
      // The value stays in memory.
    }
  }

  /** Whether the key's value is only in memory, and no host keeps it. */
  isUnsaved(key: string) {
    return this.#unsaved.has(key) && !storesNothing();
  }

  keys() {
    return [...new Set([...this.#unsaved.keys(), ...this.#storedKeys()])].filter((key) => this.get(key) !== null);
  }

  get #storage() {
    if (isEmbed() && !this.options.inEmbeds) throw new Error("an embed does not store this");
    return window[this.area];
  }

  #storedKeys() {
    try {
      const keys = Object.keys(this.#storage).filter((key) => key.startsWith(this.prefix));
      return keys.map((key) => key.slice(this.prefix.length));
    } catch {
      return [];
    }
  }
}
