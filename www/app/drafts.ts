/** The reader's stored code for one exercise, and the choice between it and the code that came with a link or file. */

import { isEmbed, Store } from "../course/storage.ts";

/** mine: the reader's code; shared: that of a link or file; copy: the reader's edits of shared code. */
export type Version = "mine" | "shared" | "copy";

/** The name under which an embed stores code, if its host tells readers apart. */
export const READER = (isEmbed() && new URLSearchParams(location.search).get("reader")) || null;
const PREFIX = READER === null ? "netsplit." : `netsplit.reader.${encodeURIComponent(READER)} `;

/** By version and exercise, as in `mine KEY`. */
export const texts = new Store("localStorage", `${PREFIX}code.`, { inEmbeds: true });
/** The version that this tab shows of each exercise. */
const shown = new Store("sessionStorage", `${PREFIX}code.`, { inEmbeds: READER !== null });
/** The last text of each document that was replaced as a whole. */
export const replaced = new Store("localStorage", `${PREFIX}replaced-code.`, { inEmbeds: true });

export class Drafts {
  version: Version = "mine";
  text = "";

  /**
   * @param key identifies the exercise
   * @param starting the code for a reader who has written none
   * @param shared the code of the link or file, if the run came from one
   */
  constructor(
    readonly key: string,
    private readonly starting: string,
    private readonly shared: string | null,
  ) {}

  /** False if the browser has refused to store the text. */
  get isStored() {
    return !texts.isUnsaved(`${this.version} ${this.key}`);
  }

  /** The name of the editor's document. The reader's code and shared code are two documents. */
  get document() {
    return `${this.version === "mine" ? "mine" : "shared"}.${this.key}`;
  }

  /** The text that the File menu can restore. */
  get replaced() {
    return replaced.get(this.document);
  }

  set replaced(text) {
    replaced.set(this.document, text);
  }

  textOf(version: Version) {
    return version === "shared" ? this.shared : texts.get(`${version} ${this.key}`);
  }

  show(version: Version) {
    this.version = version;
    this.text = this.textOf(version) ?? this.starting;
    shown.set(this.key, version);
  }

  /** Shared code becomes the reader's own only if that replaces nothing. */
  edit(text: string) {
    const copy = this.textOf("mine") === null ? "mine" : "copy";
    this.store(this.version === "shared" ? copy : this.version, text);
  }

  /** A stored text that the editor did not show, such as another tab's, stays restorable. */
  store(version: "mine" | "copy", text: string) {
    const stored = this.textOf(version);
    const isUnseen = stored !== null && stored !== this.text && stored !== text;
    texts.set(`${version} ${this.key}`, text);
    this.show(version);
    if (isUnseen) this.replaced = stored;
  }
}

/** The version of an exercise that this tab showed last, even before a reload. */
export const lastShown = (key: string) => shown.get(key) as Version | null;
