/**
 * `<netsplit-menu>`: the popup menu, as a list or as a small bar. Arrow keys navigate, Enter activates, and Esc closes it and
 * restores the focus.
 */

import { h } from "../base/dom.ts";
import { t } from "../base/language.ts";
import { type IconName, icon } from "./icons.ts";

export interface Item {
  label: string;
  /** An item with an icon is one of the few that a bar shows. */
  icon?: IconName;
  /** A part of the label that is enough in a bar. */
  brief?: string;
  /** A second line: what the item affects, or why it is disabled. */
  note?: string;
  /** A disabled item still takes the focus, so that its note can be read. */
  disabled?: boolean;
  /** False if the limits of an embed or a challenge leave the item out. */
  offered?: boolean;
  /** @param at the anchor for a further menu */
  run: (at: Element | DOMRect) => void;
}

/** The distance of a popover from its anchor and from the window's edge, in pixels. */
const GAP = 4;

export const isOffered = (item: Item) => item.offered !== false;

function button({ label, note, disabled }: Item, props: Record<string, unknown>, press: () => void) {
  const all = { type: "button", ...props, "aria-disabled": disabled && "true", onclick: () => disabled || press() };
  return note ? h("button", { ...all, class: "with-note" }, label, " ", h("small", null, note)) : h("button", all, label);
}

/** An item as a button of a panel. */
export function itemButton(item: Item): HTMLElement {
  const made = button(item, { key: item.label }, () => item.run(made));
  return made;
}

/** How much worse it is for a bar to hide its own subject than anything else. */
const OWN_WEIGHT = 1000;

/** Puts an open popover below a rectangle, or else above it. */
export function placePopover(popover: HTMLElement, at: DOMRect) {
  const { width, height } = popover.getBoundingClientRect();
  const below = at.bottom + GAP + height <= innerHeight;
  const top = below ? at.bottom + GAP : Math.max(GAP, at.top - GAP - height);
  popover.style.top = `${Math.min(top, Math.max(GAP, innerHeight - height - GAP))}px`;
  popover.style.left = `${Math.max(GAP, Math.min(at.left, innerWidth - width - GAP))}px`;
}

/** The bounds of a picture, and of the things in it that a bar should leave in sight. */
export type Picture = { bounds: DOMRect; things: DOMRect[] };

/** Puts an open bar on that side of a rectangle where it hides least of a picture, and keeps it over the picture. */
function placeBar(bar: HTMLElement, at: DOMRect, { bounds, things }: Picture) {
  const { width, height } = bar.getBoundingClientRect();
  const centered = at.left + (at.width - width) / 2;
  const level = at.top + (at.height - height) / 2;
  const corners: [number, number][] = [
    [centered, at.top - 2 * GAP - height],
    [centered, at.bottom + 2 * GAP],
    [at.right + 2 * GAP, level],
    [at.left - 2 * GAP - width, level],
  ];
  let least = Infinity;
  for (const [x, y] of corners) {
    const left = Math.max(GAP, Math.min(Math.max(x, bounds.left + GAP), bounds.right - width - GAP));
    const top = Math.min(Math.max(y, bounds.top, 0), innerHeight - height - GAP);
    const place = new DOMRect(left, top, width, height);
    let hidden = OWN_WEIGHT * overlap(place, at);
    for (const thing of things) hidden += overlap(place, thing);
    if (hidden >= least) continue;
    least = hidden;
    Object.assign(bar.style, { left: `${left}px`, top: `${top}px` });
  }
}

/** The area that two rectangles share. One without a width counts as a pixel wide. */
function overlap(a: DOMRect, b: DOMRect) {
  const width = Math.min(a.right, b.right) - Math.max(a.left, b.left) + 1;
  const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  return Math.max(0, width) * Math.max(0, height);
}

class Menu extends HTMLElement {
  #back: HTMLElement | null = null;

  connectedCallback() {
    this.setAttribute("popover", "auto");
    this.setAttribute("role", "menu");
    this.addEventListener("keydown", (event) => this.#key(event));
    this.addEventListener("toggle", (event) => {
      if ((event as ToggleEvent).newState === "closed") this.#closed();
    });
  }

  /**
   * @param title names the actions' target
   * @param at the anchor rectangle
   */
  open(title: string, items: Item[], at: DOMRect) {
    const buttons = items.map((item) => this.#button(item, at));
    this.#show(title, "vertical", [h("p", { class: "menu-title", role: "presentation" }, title), ...buttons]);
    placePopover(this, at);
    (buttons.find((each) => !each.ariaDisabled) ?? buttons[0])?.focus();
  }

  /** Shows the items that have an icon in a row, and a button that lists the others. The focus stays where it is. */
  openBar(title: string, items: Item[], at: DOMRect, picture: Picture) {
    const buttons: HTMLElement[] = [];
    for (const item of items) {
      if (!item.icon) continue;
      const made = this.#button(item, at);
      made.ariaLabel = item.label;
      made.replaceChildren(icon(item.icon), item.brief ?? item.label);
      buttons.push(made);
    }
    const rest = items.filter((item) => !item.icon);
    const more = this.#button({ label: "", run: () => this.open(title, rest, at) }, at);
    Object.assign(more, { ariaLabel: t("More"), ariaHasPopup: "menu" }).append(icon("more"));
    this.#show(title, "horizontal", rest.length > 0 ? [...buttons, more] : buttons);
    placeBar(this, at, picture);
  }

  #button(item: Item, at: DOMRect) {
    return button(item, { role: "menuitem", tabindex: -1 }, () => this.#run(item, at));
  }

  #show(title: string, orientation: "horizontal" | "vertical", children: HTMLElement[]) {
    if (this.matches(":popover-open")) this.hidePopover();
    if (!this.contains(document.activeElement)) this.#back = document.activeElement as HTMLElement | null;
    this.ariaLabel = title;
    this.ariaOrientation = orientation;
    this.replaceChildren(...children);
    // The previous place would limit the width.
    this.style.left = "0";
    this.showPopover();
  }

  #run(item: Item, at: DOMRect) {
    this.hidePopover();
    item.run(at);
  }

  #closed() {
    if (document.activeElement === document.body || this.contains(document.activeElement)) this.#back?.focus();
  }

  #key(event: KeyboardEvent) {
    const items = [...this.querySelectorAll("button")];
    const at = items.indexOf(document.activeElement as HTMLButtonElement);
    const sideways = this.ariaOrientation === "horizontal" && { ArrowRight: at + 1, ArrowLeft: at - 1 };
    const steps: Record<string, number> = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1, ...sideways };
    const to = steps[event.key];
    if (to !== undefined) {
      items.at(to === items.length ? 0 : to)?.focus();
      event.preventDefault();
      event.stopPropagation();
    } else if (event.key === "Tab") {
      this.hidePopover();
    } else if (event.key === "Escape") {
      this.hidePopover();
      event.preventDefault();
      event.stopPropagation();
    }
  }
}
customElements.define("netsplit-menu", Menu);

let menu: Menu | null = null;

function theMenu() {
  if (!menu) {
    menu = document.createElement("netsplit-menu") as Menu;
    // Put the menu in a landmark for screen readers. It still renders on top.
    document.querySelector("netsplit-lab main")?.append(menu);
  }
  return menu;
}

export function openMenu(title: string, items: Item[], at: Element | DOMRect) {
  theMenu().open(title, items.filter(isOffered), at instanceof Element ? at.getBoundingClientRect() : at);
}

/** Opens a small bar beside a thing in a picture, and returns the bar's first button. */
export function openBar(title: string, items: Item[], at: DOMRect, picture: Picture) {
  theMenu().openBar(title, items.filter(isOffered), at, picture);
  return theMenu().querySelector("button");
}

/** Returns whether a bar was open. */
export function closeBar() {
  if (!menu?.matches("[aria-orientation=horizontal]:popover-open")) return false;
  menu.hidePopover();
  return true;
}
