// @ts-check
/**
 * Details for the failure screen: a link to the run, what happens to other open work, and a report to copy.
 *
 * @typedef {import("./app.js").Failure} Failure
 */
import { h } from "./dom.js";
import { reason } from "./failure.js";
import { t } from "./language.js";
import { textOf } from "./link.js";
import { fileName, runText, save } from "./run-file.js";

/** @param {HTMLElement} screen that says that it stopped @param {Failure} failure */
export function tellMore(screen, failure) {
  const { kept } = failure;
  const [keeps, row] = /** @type {NodeListOf<HTMLElement>} */ (screen.querySelectorAll("p, .row"));
  if (kept?.link) void linkOf(kept.link).then((text) => keeps?.append(" ", h("a", { href: text }, t("This link reopens it."))));
  const report = h("button", { type: "button", onclick: () => void copyReport(failure, report) }, t("Copy report"));
  const facts = [
    [t("Scenario"), kept?.scenario ?? ""],
    [t("Seed"), kept?.seed ?? ""],
    [t("Event"), String(kept?.event ?? 0)],
    [t("Reason"), reason(failure.error)],
  ];
  row?.before(
    ...others(failure).map((text) => h("p", null, text)),
    h("dl", { class: "fields-list" }, facts.flatMap(([label, value]) => [h("dt", null, label), h("dd", null, value)])),
  );
  row?.append(report);
  if (kept?.plan) row?.append(h("button", { type: "button", onclick: () => void saveRun(kept) }, t("Save the run (JSON)")));
}

/** @param {Failure} failure @param {HTMLElement} button */
async function copyReport({ error, kept }, button) {
  const link = kept?.link ? new URL(await linkOf(kept.link), location.href).href : null;
  const stack = error instanceof Error ? error.stack : undefined;
  const text = JSON.stringify({ ...kept, link, reason: reason(error), stack, browser: navigator.userAgent }, null, 2);
  try {
    await navigator.clipboard.writeText(text);
    button.textContent = t("Copied");
  } catch {
    const area = h("textarea", { readonly: true, rows: 8, "aria-label": t("Report") });
    area.value = text;
    button.replaceWith(area);
    area.select();
  }
}

/** @param {Uint8Array} packed @returns {Promise<string>} the link that keeps the run, as text */
async function linkOf(packed) {
  return textOf(packed);
}

/** @param {Failure} failure @returns {string[]} what happens to the other open branches, runs and traces */
function others({ kept, runs = 0, traces = 0 }) {
  const branches = (kept?.branches.size ?? 1) - 1;
  return [
    branches > 0 ? t("{n} more {n|branch|branches} will be restored when you reopen it.", { n: branches }) : "",
    runs > 0 ? t("{n} other {n|run is|runs are} saved too.", { n: runs }) : "",
    traces > 0 ? t("You will need to reopen imported traces.") : "",
  ].filter(Boolean);
}

/** @param {import("./app.js").Kept} kept */
async function saveRun({ plan, scenario }) {
  if (plan) save(`${fileName(scenario)}.json`, "application/json", runText(plan));
}
