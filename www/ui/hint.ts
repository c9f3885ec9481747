/** Shows an element's `aria-description` as one line, while the pointer rests on the element or the keyboard has reached it. */

import { h } from "../base/dom.ts";
import { placePopover } from "./menu.ts";

/** The time for which the pointer must rest, so that passing over a row of switches shows nothing. */
const REST_MS = 500;

/** Screen readers get the description from its element. */
const hint = h("p", { class: "description", popover: "manual", "aria-hidden": "true" });
let timer: ReturnType<typeof setTimeout> | undefined;

function show(target: Element) {
  const owner = target.closest('[aria-description]:not([aria-description=""])');
  if (!owner?.checkVisibility() || document.querySelector("netsplit-menu:popover-open")) return;
  // A switch's own text may be an abbreviation.
  const name = owner.matches("button[aria-label]") ? `${owner.ariaLabel}. ` : "";
  showHint(name + owner.getAttribute("aria-description"), owner.getBoundingClientRect());
}

/** Also serves the parts of a drawing, which are no elements. */
export function showHint(text: string, at: DOMRect) {
  hint.textContent = text;
  document.body.append(hint);
  hint.showPopover();
  placePopover(hint, at);
}

export function hideHint() {
  clearTimeout(timer);
  hint.remove();
}

addEventListener("pointerover", ({ target, pointerType }) => {
  hideHint();
  if (pointerType === "mouse" && target instanceof Element) timer = setTimeout(() => show(target), REST_MS);
});
// A finger cannot rest on anything, so a tap on a row's name shows its description.
addEventListener("click", ({ target }) => {
  if (target instanceof Element && !target.closest("button, input, label, select")) show(target);
});
addEventListener("focusin", ({ target }) => {
  if (target instanceof Element && target.matches(":focus-visible")) show(target);
});
for (const type of ["focusout", "pointerdown", "keydown", "wheel", "resize"])
  addEventListener(type, hideHint, { capture: true, passive: true });
