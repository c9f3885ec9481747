/** Shows an element's `aria-description` as one line, while the pointer rests on the element or the keyboard has reached it. */

import { h } from "../base/dom.ts";
import { placePopover } from "./menu.ts";

/** The time for which the pointer must rest, so that passing over a row of switches shows nothing. */
const REST_MS = 500;

/** Screen readers get the description from its element. */
const hint = h("p", { class: "description", popover: "manual", "aria-hidden": "true" });
let timer: ReturnType<typeof setTimeout> | undefined;

function show(target: Element) {
  const owner = target.closest("[aria-description]");
  if (!owner?.checkVisibility() || document.querySelector("netsplit-menu:popover-open")) return;
  // A switch's own text may be an abbreviation.
  const name = owner.matches("button[aria-label]") ? `${owner.ariaLabel}. ` : "";
  hint.textContent = name + owner.getAttribute("aria-description");
  document.body.append(hint);
  hint.showPopover();
  placePopover(hint, owner.getBoundingClientRect());
}

function hide() {
  clearTimeout(timer);
  hint.remove();
}

addEventListener("pointerover", ({ target, pointerType }) => {
  hide();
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
  addEventListener(type, hide, { capture: true, passive: true });
