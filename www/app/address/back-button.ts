/** Back closes the uppermost menu or dialog, and does nothing else. Any other navigation closes all of them. */

import { followArrivals, keepExtraEntry } from "../../base/session-history.ts";

const openMenus = () => [...document.querySelectorAll<HTMLElement>("[popover=auto]:popover-open")];

/** The uppermost comes last. A dialog with `data-addressed` opens and closes with an address of its own. */
const openLayers = () => [...document.querySelectorAll<HTMLElement>("dialog[open]:not([data-addressed])"), ...openMenus()];

/** Call this before anything else listens to `popstate`. */
export function followBackButton() {
  followArrivals((arrival) => {
    if (arrival === "back") openLayers().slice(-1).forEach(close);
    if (arrival === "navigation") openLayers().forEach(close);
    followLayers();
  });
  addEventListener("toggle", followLayers, { capture: true });
  followLayers();
}

/** Call this when a dialog has opened or closed. Menus report that with an event. */
export function followLayers() {
  keepExtraEntry(openLayers().length > 0);
}

export function closeMenus() {
  openMenus().forEach(close);
}

function close(layer: HTMLElement) {
  if (layer instanceof HTMLDialogElement) layer.close();
  else layer.hidePopover();
}
