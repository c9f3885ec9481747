/** The names of the consistency models, and a verdict with its reason. */

import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { ConsistencyModel, HistoryCheck, HistoryReport, StandingRow } from "../../netsplit.js";

export const modelNames = (): Record<ConsistencyModel, string> => ({
  linearizable: t("Linearizable"),
  sequential: t("Sequential"),
  causal: t("Causal"),
  "read-your-writes": t("Read your writes"),
  "monotonic-reads": t("Monotonic reads"),
  "monotonic-writes": t("Monotonic writes"),
  "writes-follow-reads": t("Writes follow reads"),
});

export const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** @param row a verdict, or a message in its place */
export function drawVerdict(element: Element, row: StandingRow | HistoryCheck | HistoryReport | string) {
  redraw(element, row, () => {
    if (typeof row === "string") return [row];
    const broken = row.status === "violated" && !("promised" in row && !row.promised);
    return [h("strong", { "data-broken": broken }, `${capital(row.verdict)}.`), " ", unbroken(row.sentence)];
  });
}
