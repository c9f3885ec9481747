/** Prints slides in place of the page's usual printout. */

import { render } from "lit-html";
import type { Page } from "./layout.ts";
import { pageTemplate } from "./page.ts";

/** Applies to the browser's own Print command too, until the signal aborts. */
export function printInstead(chosenPages: () => Page[], signal: AbortSignal) {
  const sheet = Object.assign(document.createElement("div"), { className: "slides-sheet" });
  addEventListener("beforeprint", () => show(sheet, chosenPages()), { signal });
  addEventListener("afterprint", () => sheet.remove(), { signal });
  signal.addEventListener("abort", () => sheet.remove());
}

function show(sheet: HTMLElement, pages: Page[]) {
  if (pages.length === 0) return;
  const templates = pages.map((page, index) => pageTemplate(page, index + 1));
  render(templates, sheet);
  document.body.prepend(sheet);
}
