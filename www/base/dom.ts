/** Helpers that create elements and redraw them only on change. */

export type Child = Node | string | number | null | undefined | false;

/** An element with properties, attributes, listeners (`onclick`) and children. `key` names it for {@link redraw}. */
export function h<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  props?: Record<string, unknown> | null,
  ...children: (Child | Child[])[]
): HTMLElementTagNameMap[K] {
  const element = document.createElement(tag);
  set(element, props ?? {});
  append(element, children);
  return element;
}

/** The same for SVG. */
export function s(tag: string, props?: Record<string, unknown> | null, ...children: (Child | Child[])[]) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  set(element, props ?? {});
  append(element, children);
  return element;
}

function set(element: Element, props: Record<string, unknown>) {
  for (const [name, value] of Object.entries(props)) {
    if (value === null || value === undefined || value === false) continue;
    if (name.startsWith("on")) element.addEventListener(name.slice(2), value as EventListener);
    else if (name === "key") element.setAttribute("data-key", String(value));
    else if (name === "value" || name === "checked" || name === "selected") Reflect.set(element, name, value);
    else element.setAttribute(name, value === true ? "" : String(value));
  }
}

function append(element: Element, children: (Child | Child[])[]) {
  for (const child of children.flat()) {
    if (child !== null && child !== undefined && child !== false) element.append(child as Node);
  }
}

const drawn: WeakMap<Element, string> = new WeakMap();

/**
 * Replaces an element's children only if `state` changed, which preserves clicks and screen reader positions. The focus moves to
 * the child with the same key, or else to its replacement.
 * @returns whether it redrew
 */
export function redraw(element: Element, state: unknown, draw: () => (Child | Child[])[]): boolean {
  const signature = JSON.stringify(state);
  if (drawn.get(element) === signature) return false;
  drawn.set(element, signature);
  const keyed = () => [...element.querySelectorAll("[data-key]")] as HTMLElement[];
  const before = keyed();
  const place = before.findIndex((child) => child === document.activeElement);
  const key = before[place]?.dataset.key;
  element.replaceChildren();
  append(element, draw());
  if (place < 0) return true;
  const now = keyed();
  const next = now.find((child) => child.dataset.key === key) ?? now[place] ?? now.at(-1);
  if (next) next.focus();
  else focusNear(element);
  return true;
}

/**
 * After the focused control is removed, focuses another one nearby, or else the stage.
 * @param place where it was
 */
export function focusNear(place: Element) {
  let part = place;
  while (part.parentElement && !part.localName.includes("-")) part = part.parentElement;
  const stage = document.querySelectorAll("netsplit-stage [role=listbox]");
  for (const next of [...part.querySelectorAll("button, a[href], input, select, summary, [tabindex='0']"), ...stage]) {
    (next as HTMLElement).focus({ preventScroll: true });
    if (next === document.activeElement) return;
  }
}

/** Sets the text only if it differs. */
export function setText(element: Element, text: string) {
  if (element.textContent !== text) element.textContent = text;
}
