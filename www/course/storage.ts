/** Texts in the browser's storage. If the browser refuses to store one, it is kept in memory for this visit. */

export class Store {
  /** The values that could not be stored. Null marks one that could not be removed. */
  #unsaved = new Map<string, string | null>();

  /** @param prefix the beginning of every key in the storage */
  constructor(
    private readonly area: "localStorage" | "sessionStorage",
    readonly prefix: string,
  ) {}

  get(key: string): string | null {
    const unsaved = this.#unsaved.get(key);
    if (unsaved !== undefined) return unsaved;
    try {
      return window[this.area].getItem(this.prefix + key);
    } catch {
      return null;
    }
  }

  /** @param value null removes the key */
  set(key: string, value: string | null) {
    try {
      if (value === null) window[this.area].removeItem(this.prefix + key);
      else window[this.area].setItem(this.prefix + key, value);
      this.#unsaved.delete(key);
    } catch {
      this.#unsaved.set(key, value);
    }
  }

  clear() {
    for (const key of [...this.#unsaved.keys(), ...this.#storedKeys()]) this.set(key, null);
  }

  #storedKeys() {
    try {
      const keys = Object.keys(window[this.area]).filter((key) => key.startsWith(this.prefix));
      return keys.map((key) => key.slice(this.prefix.length));
    } catch {
      return [];
    }
  }
}
