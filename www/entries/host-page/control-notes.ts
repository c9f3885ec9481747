/** Explains an author's mistake beside the control that has it. */

import { h } from "../../base/dom.ts";
import { isPageSettled, onPageChange, removeCopies } from "./page-changes.ts";

const notes = new Map<HTMLElement, HTMLElement>();

/** Only one script of a page may call this, because it removes the notes of any other. */
export function keepNotesInPlace() {
  onPageChange(placeNotes);
}

/** Says after a control what is wrong with one of its attributes, such as `data-netsplit`. An empty message takes that back. */
export function explain(control: HTMLElement, attribute: string, message: string) {
  const text = message && ` ${attribute}="${control.getAttribute(attribute)?.slice(0, 80) ?? ""}": ${message} `;
  const before = notes.get(control)?.textContent ?? "";
  // A button can also point. It has one note, so the mistakes of its attributes are told in turn.
  if (before === text || (before !== "" && !before.startsWith(` ${attribute}${attribute && "="}`))) return;
  notes.get(control)?.remove();
  notes.delete(control);
  if (!text) return;
  const note = h("span", { class: "netsplit-note", role: "alert" }, text);
  note.style.cssText = "margin: 0 4px; border-left: 4px solid #d9463e; background: #8882";
  notes.set(control, note);
  if (isPageSettled()) control.after(note);
}

/** A note comes once the page has settled, and goes with its control. */
function placeNotes() {
  for (const [control, note] of notes) {
    if (!control.isConnected) explain(control, "", "");
    else if (!note.isConnected) control.after(note);
  }
  removeCopies(".netsplit-note", notes.values());
}
