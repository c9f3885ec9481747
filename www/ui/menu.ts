/** `<netsplit-menu>`: the popup menu. Arrow keys navigate, Enter activates, and Esc closes it and restores the focus. */

import { h } from "../base/dom.ts";

export interface Item {
  label: string;
  /** A second line: what the item affects, or why it is disabled. */
  note?: string;
  /** A disabled item still takes the focus, so that its note can be read. */
  disabled?: boolean;
  /** False if the limits of an embed or a challenge leave the item out. */
  offered?: boolean;
  /** @param at the anchor for a further menu */
  run: (at: Element | DOMRect) => void;
}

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

/** Puts an open popover below a rectangle, or else above it. */
export function placePopover(popover: HTMLElement, at: DOMRect) {
  const { width, height } = popover.getBoundingClientRect();
  const gap = 4;
  const below = at.bottom + gap + height <= innerHeight;
  const top = below ? at.bottom + gap : Math.max(gap, at.top - gap - height);
  popover.style.top = `${Math.min(top, Math.max(gap, innerHeight - height - gap))}px`;
  popover.style.left = `${Math.max(gap, Math.min(at.left, innerWidth - width - gap))}px`;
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
    if (this.matches(":popover-open")) this.hidePopover();
    this.#back = document.activeElement as HTMLElement | null;
    this.setAttribute("aria-label", title);
    const buttons = items.map((item) => button(item, { role: "menuitem", tabindex: -1 }, () => this.#run(item, at)));
    this.replaceChildren(h("p", { class: "menu-title", role: "presentation" }, title), ...buttons);
    this.showPopover();
    placePopover(this, at);
    (buttons.find((each) => !each.ariaDisabled) ?? buttons[0])?.focus();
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
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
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

export function openMenu(title: string, items: Item[], at: Element | DOMRect) {
  if (!menu) {
    menu = document.createElement("netsplit-menu") as Menu;
    // Put the menu in a landmark for screen readers. It still renders on top.
    document.querySelector("netsplit-lab main")?.append(menu);
  }
  menu.open(title, items.filter(isOffered), at instanceof Element ? at.getBoundingClientRect() : at);
}
