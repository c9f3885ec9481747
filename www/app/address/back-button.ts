/** Back closes the uppermost menu, dialog or sheet, and does nothing else. Any other navigation closes all menus and dialogs. */

import { followArrivals, keepExtraEntry } from "../../base/session-history.ts";

const openMenus = () => [...document.querySelectorAll<HTMLElement>("[popover=auto]:popover-open")];

/** The function that closes each open sheet or mode. */
const sheets = new Map<string, () => void>();

/** A dialog with `data-addressed` opens and closes with an address of its own. */
const openDialogs = () => [...document.querySelectorAll<HTMLElement>("dialog[open]:not([data-addressed])")];

/** The uppermost comes last. */
const openLayers = () => [...sheets.values(), ...openDialogs(), ...openMenus()];

/** Lets Back close a sheet or a mode. Pass null when it has closed. */
export function followSheet(name: string, closeSheet: (() => void) | null) {
  if (sheets.has(name) === (closeSheet !== null)) return;
  if (closeSheet) sheets.set(name, closeSheet);
  else sheets.delete(name);
  followLayers();
}

/** Call this before anything else listens to `popstate`. */
export function followBackButton() {
  followArrivals((arrival) => {
    if (arrival === "back") openLayers().slice(-1).forEach(close);
    if (arrival === "navigation") [...openDialogs(), ...openMenus()].forEach(close);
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

function close(layer: HTMLElement | (() => void)) {
  if (typeof layer === "function") layer();
  else if (layer instanceof HTMLDialogElement) layer.close();
  else layer.hidePopover();
}
