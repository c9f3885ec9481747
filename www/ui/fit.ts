/**
 * Ways to keep content within a row of fixed size.
 *
 * The picture keeps its height during a lesson, so rows do not wrap or appear later. Their content shrinks or goes under More,
 * and forms open over or beside the picture. Only a phone's page scrolls instead.
 */

import type { Item } from "./menu.ts";

export const overflows = (element: Element) =>
  element.scrollWidth > element.clientWidth || element.scrollHeight > element.clientHeight;

/** Gives an element the class `tight`, and then also `tighter`, while its content is too large. Its styles say what shrinks. */
export function tighten(element: Element, isTooLarge: () => boolean) {
  element.classList.remove("tight", "tighter");
  for (const name of ["tight", "tighter"]) if (isTooLarge()) element.classList.add(name);
}

/** The menu item for a button that has no room in its row. */
export const itemFor = (button: HTMLButtonElement): Item => ({
  label: button.title || (button.textContent ?? ""),
  offered: !button.disabled,
  run: () => button.click(),
});
