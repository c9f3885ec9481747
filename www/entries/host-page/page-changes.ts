/** Notices what the host adds to its page or changes later, as slide decks and sites without reloads do. */

/** The attributes that make a control, tie it to a figure, or end hydration. */
const ATTRIBUTES = [
  "id",
  "data-has-hydrated",
  "data-netsplit",
  "data-netsplit-for",
  "data-netsplit-point",
  "data-netsplit-set",
  "data-netsplit-show",
  "data-unit",
];

const listeners = new Set<() => void>();

/**
 * Whether elements may be added to the page. React compares the server's HTML with its own while it hydrates, and discards a page
 * that differs. Docusaurus says when that is over.
 */
export const isPageSettled = () => document.readyState !== "loading" && document.documentElement.dataset.hasHydrated !== "false";

/**
 * Calls `listener` after each change of a settled page, and when it settles. Returns the function that ends this.
 * A listener must write only what differs, because its own changes call it again.
 */
export function onPageChange(listener: () => void) {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Removes the elements that only look like this script's own. reveal.js leaves such copies when it restores a deck from its HTML. */
export function removeCopies(selector: string, originals: Iterable<Element>) {
  const own = new Set(originals);
  for (const element of document.querySelectorAll(selector)) {
    if (!own.has(element)) element.remove();
  }
}

function tellListeners() {
  if (!isPageSettled()) return;
  for (const listener of listeners) listener();
}

/** Of all texts, only that of a code block matters. Outputs change theirs all the time. */
const matters = ({ type, target }: MutationRecord) => type !== "characterData" || target.parentElement?.closest("pre");

new MutationObserver((records) => records.some(matters) && tellListeners()).observe(document, {
  childList: true,
  characterData: true,
  subtree: true,
  attributeFilter: ATTRIBUTES,
});
document.addEventListener("DOMContentLoaded", tellListeners);
