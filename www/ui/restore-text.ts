/** The button that brings back the typed text of a form after something has replaced it. */

import { h, setText } from "../base/dom.ts";
import type { Draft } from "../base/draft.ts";
import { t } from "../base/language.ts";

export class RestoreText {
  #button = h("button", { type: "button", class: "quiet", onclick: () => this.#restore() }, t("Restore the replaced text"));
  #said = h("span", { role: "status", class: "hidden" });
  readonly element = h("span", { class: "restore-text" }, this.#button, this.#said);
  #draft: Draft | null = null;
  /** Whether the last change was a replacement, of which a field's own history knows nothing. */
  #isJustReplaced = false;

  /** @param show puts the draft's texts into the form, and the focus on one of them */
  constructor(private readonly show: () => void) {
    this.#button.hidden = true;
  }

  follow(draft: Draft) {
    this.#draft = draft;
    draft.onChange = () => {
      this.#isJustReplaced = false;
      this.#button.hidden = !draft.canRestore;
      setText(this.#said, "");
    };
    draft.onChange();
  }

  /** Replaces the draft's texts, and tells a screen reader about the way back. */
  replace(...texts: Parameters<Draft["replace"]>) {
    const draft = this.#draft;
    if (!draft) return;
    const hadText = !draft.isEmpty;
    draft.replace(...texts);
    this.#isJustReplaced = draft.canRestore;
    if (hadText && draft.canRestore)
      setText(this.#said, t("Your text was replaced. The button “Restore the replaced text” brings it back."));
  }

  /** For the form's `keydown`: Ctrl+Z takes back a replacement. */
  readonly undoByKey = (event: KeyboardEvent) => {
    const isUndo = (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey && event.key.toLowerCase() === "z";
    if (!isUndo || !this.#isJustReplaced) return;
    event.preventDefault();
    this.#restore();
  };

  #restore() {
    this.#draft?.restore();
    this.show();
    setText(this.#said, t("Your text is restored."));
  }
}
