/** What buttons and pointing words have in common on the way to their figures. */

import { t } from "./words.ts";

/** Says which id in a control's `data-netsplit-for` no figure has, or else gives an empty text. */
export function missingFigure(control: HTMLElement) {
  const ids = Array.from(document.querySelectorAll("netsplit-figure[id]"), ({ id }) => id);
  const named = control.dataset.netsplitFor?.trim().split(/\s+/) ?? [];
  const id = named.find((each) => !ids.includes(each));
  if (id === undefined) return "";
  return t('No figure has the id "{id}". The ids are: {ids}.', { id, ids: ids.join(", ") || t("none") });
}

/** Scrolls as little as it takes to show the first figure. */
export function bringIntoView([figure]: Element[]) {
  const isCalm = matchMedia("(prefers-reduced-motion: reduce)").matches;
  figure?.scrollIntoView({ block: "nearest", behavior: isCalm ? "auto" : "smooth" });
}
