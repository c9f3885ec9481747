/** A term in a text, and the popover with its definition. */

import { h } from "../../base/dom.ts";
import { placePopover } from "../../ui/menu.ts";
import type { Entry } from "./glossary.ts";

/** The open definition. */
let shown: { term: HTMLElement; popover: HTMLElement } | null = null;

/** The element for a term's words. Unlike a `<button>`, it wraps with its sentence. */
export function termFor(entry: Entry, words: string) {
  const term = h(
    "span",
    { role: "button", "aria-haspopup": "dialog", tabindex: 0, "aria-expanded": "false", "data-term": entry.term },
    words,
  );
  term.addEventListener("click", () => toggle(term, entry));
  term.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    toggle(term, entry);
  });
  return term;
}

function toggle(term: HTMLElement, entry: Entry) {
  const wasOpen = shown?.term === term;
  close();
  if (wasOpen) return;
  const popover = h(
    "div",
    {
      class: "definition",
      popover: "manual",
      role: "dialog",
      tabindex: -1,
      "aria-label": entry.term,
      "aria-describedby": "definition",
      onkeydown: leaveByKey,
    },
    h("b", null, entry.term),
    h("p", { id: "definition" }, entry.text),
  );
  document.body.append(popover);
  popover.showPopover();
  term.ariaExpanded = "true";
  shown = { term, popover };
  followTerm();
  popover.focus({ preventScroll: true });
}

function close() {
  if (!shown) return;
  const { term, popover } = shown;
  shown = null;
  if (document.activeElement === popover) term.focus({ preventScroll: true });
  term.ariaExpanded = "false";
  popover.remove();
}

/** Tab goes on from the term. The other keys only close the definition. */
function leaveByKey(event: KeyboardEvent) {
  if (!["Escape", "Enter", " ", "Tab", "PageUp", "PageDown"].includes(event.key)) return;
  if (event.key !== "Tab") event.preventDefault();
  event.stopPropagation();
  close();
}

/** Keeps the definition at its term, and closes it when the term is gone. */
export function followTerm() {
  if (shown?.term.checkVisibility()) placePopover(shown.popover, shown.term.getBoundingClientRect());
  else close();
}

function closeFromOutside({ target }: Event) {
  if (target !== shown?.term && !shown?.popover.contains(target as Node)) close();
}

addEventListener("pointerdown", closeFromOutside, { capture: true });
addEventListener("scroll", followTerm, { capture: true });
addEventListener("resize", followTerm);
