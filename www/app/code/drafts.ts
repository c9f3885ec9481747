/** The reader's stored code for one exercise, and the choice between it and the code that came with a link or file. */

import { isEmbed, Store } from "../../base/storage.ts";

/** mine: the reader's code; shared: that of a link or file; copy: the reader's edits of shared code. */
export type Version = "mine" | "shared" | "copy";

/** The name under which an embed stores code, if its host tells readers apart. */
export const READER = (isEmbed() && new URLSearchParams(location.search).get("reader")) || null;
export const PREFIX = READER === null ? "netsplit." : `netsplit.reader.${encodeURIComponent(READER)} `;

/** By version and exercise, as in `mine KEY`. */
export const texts = new Store("localStorage", `${PREFIX}code.`, { inEmbeds: true });
/** The version that this tab shows of each exercise. */
const shown = new Store("sessionStorage", `${PREFIX}code.`, { inEmbeds: READER !== null });
/** The last text of each document that was replaced as a whole. */
export const replaced = new Store("localStorage", `${PREFIX}replaced-code.`, { inEmbeds: true });
/** The texts that were replaced before that one, by exercise: a JSON list, newest first. */
export const older = new Store("localStorage", `${PREFIX}older-code.`, { inEmbeds: true });
/** The time of the last change to the reader's code for each exercise, in ms since 1970. */
export const edited = new Store("localStorage", `${PREFIX}code-edited.`, { inEmbeds: true });

export class Drafts {
  version: Version = "mine";
  text = "";
  /** The last text that came from another tab. */
  followed: string | null = null;
  /** The last stored text that an edit replaced although the editor did not show it. */
  unseen: string | null = null;

  /**
   * @param key identifies the exercise
   * @param starting the code for a reader who has written none
   * @param shared the code of the link or file, if the run came from one
   * @param continues the key of the previous stage, whose code takes the place of `starting`
   */
  constructor(
    readonly key: string,
    private readonly starting: string,
    private readonly shared: string | null,
    readonly continues?: string | null,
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
    const before = this.replaced;
    const kept = new Set([before, ...older.list(this.key)].filter((each) => each !== null && each !== text));
    if (before !== null) older.set(this.key, JSON.stringify([...kept]));
    // If the storage is full, the previous text stays there in place of the new one.
    replaced.set(this.document, text, !older.isUnsaved(this.key));
  }

  /** False if a reload would lose the replaced text. */
  get isReplacedStored() {
    return !replaced.isUnsaved(this.document);
  }

  /** The reader's code for the previous stage. */
  get previous() {
    return this.continues ? texts.get(`mine ${this.continues}`) : null;
  }

  textOf(version: Version) {
    return version === "shared" ? this.shared : texts.get(`${version} ${this.key}`);
  }

  show(version: Version) {
    this.version = version;
    this.text = this.textOf(version) ?? this.previous ?? this.starting;
    shown.set(this.key, version);
  }

  /** Shows the text that another tab has stored. Cleared storage leaves the editor alone. */
  follow() {
    const text = this.textOf(this.version) ?? this.previous ?? this.text;
    if (text !== this.text) this.text = this.followed = text;
  }

  /** Makes the previous stage's code this stage's own, so that the next stage can continue it. */
  keep() {
    if (this.version === "mine" && this.text === this.previous) this.store("mine", this.text);
    this.followed = this.unseen = null;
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
    if (version === "mine") edited.set(this.key, `${Date.now()}`);
    this.show(version);
    if (isUnseen) this.replaced = this.unseen = stored;
  }
}

/** The version of an exercise that this tab showed last, even before a reload. */
export const lastShown = (key: string) => shown.get(key) as Version | null;

/** All different texts that the reader has written for an exercise, with the editor's first. */
export function allTexts(key: string) {
  const drafts = [texts.get(`mine ${key}`), texts.get(`copy ${key}`), replaced.get(`mine.${key}`), replaced.get(`shared.${key}`)];
  return [...new Set([...drafts.filter((text) => text !== null), ...older.list(key)])];
}
