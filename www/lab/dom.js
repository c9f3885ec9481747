// @ts-check
/** Making elements, and replacing them only when what they show has changed. */

/** @typedef {Node | string | number | null | undefined | false} Child */

/**
 * An element with properties, attributes, listeners (`onclick`) and children. `key` names it for {@link redraw}.
 *
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Record<string, unknown> | null} [props]
 * @param {...(Child | Child[])} children
 * @returns {HTMLElementTagNameMap[K]}
 */
export function h(tag, props, ...children) {
  const element = document.createElement(tag);
  set(element, props ?? {});
  append(element, children);
  return element;
}

/**
 * The same for SVG.
 *
 * @param {string} tag
 * @param {Record<string, unknown> | null} [props]
 * @param {...(Child | Child[])} children
 */
export function s(tag, props, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  set(element, props ?? {});
  append(element, children);
  return element;
}

/** @param {Element} element @param {Record<string, unknown>} props */
function set(element, props) {
  for (const [name, value] of Object.entries(props)) {
    if (value === null || value === undefined || value === false) continue;
    if (name.startsWith("on")) element.addEventListener(name.slice(2), /** @type {EventListener} */ (value));
    else if (name === "key") element.setAttribute("data-key", String(value));
    else if (name === "value" || name === "checked" || name === "selected") Reflect.set(element, name, value);
    else element.setAttribute(name, value === true ? "" : String(value));
  }
}

/** @param {Element} element @param {(Child | Child[])[]} children */
function append(element, children) {
  for (const child of children.flat()) {
    if (child !== null && child !== undefined && child !== false) element.append(/** @type {Node} */ (child));
  }
}

/** @type {WeakMap<Element, string>} */
const drawn = new WeakMap();

/**
 * Replaces an element's children if `state` is not what they were drawn from. The focus stays on the child with the
 * same key, or else goes to what has come in its place. So a list that has not changed is left alone: a click on it, or its place
 * in a screen reader, is not lost.
 *
 * @param {Element} element
 * @param {unknown} state
 * @param {() => (Child | Child[])[]} draw
 * @returns {boolean} whether it was drawn anew
 */
export function redraw(element, state, draw) {
  const signature = JSON.stringify(state);
  if (drawn.get(element) === signature) return false;
  drawn.set(element, signature);
  const keyed = () => /** @type {HTMLElement[]} */ ([...element.querySelectorAll("[data-key]")]);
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

/** After the focused control is removed, focuses another one nearby, or else the stage. @param {Element} place where it was */
export function focusNear(place) {
  let part = place;
  while (part.parentElement && !part.localName.includes("-")) part = part.parentElement;
  const stage = document.querySelectorAll("netsplit-stage [role=listbox]");
  for (const next of [...part.querySelectorAll("button, a[href], input, select, summary, [tabindex='0']"), ...stage]) {
    /** @type {HTMLElement} */ (next).focus({ preventScroll: true });
    if (next === document.activeElement) return;
  }
}

/** @param {Element} element @param {string} text sets the text only if it differs */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** Stylesheets by their address. @type {Map<string, Promise<unknown>>} */
const sheets = new Map();

/** Loads a stylesheet, once: what it is for comes into the page when it is there, or nothing would be in its place. @param {URL} url */
export function dress({ href }) {
  const sheet = sheets.get(href) ?? new Promise((done) => document.head.append(h("link", { rel: "stylesheet", href, onload: done, onerror: done })));
  sheets.set(href, sheet);
  return sheet;
}
