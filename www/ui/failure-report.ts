/** Details for the failure screen: a link to the run, what happens to other open work, and a report to copy. */

import { textOf } from "../app/link.ts";
import type { Failure, Kept } from "../app/run.ts";
import { fileName, runText, save } from "../share/run-file.ts";
import { h } from "./dom.ts";
import { reason } from "./failure.ts";
import { t } from "./language.ts";

/** @param screen that says that it stopped */
export function tellMore(screen: HTMLElement, failure: Failure) {
  const { kept } = failure;
  const [keeps, row] = screen.querySelectorAll("p, .row") as NodeListOf<HTMLElement>;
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
    h(
      "dl",
      { class: "fields-list" },
      facts.flatMap(([label, value]) => [h("dt", null, label), h("dd", null, value)]),
    ),
  );
  row?.append(report);
  if (kept?.plan) row?.append(h("button", { type: "button", onclick: () => void saveRun(kept) }, t("Save the run (JSON)")));
}

async function copyReport({ error, kept }: Failure, button: HTMLElement) {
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

/** The link that keeps the run, as text. */
async function linkOf(packed: Uint8Array): Promise<string> {
  return textOf(packed);
}

/** What happens to the other open branches, runs and traces. */
function others({ kept, runs = 0, traces = 0 }: Failure): string[] {
  const branches = (kept?.branches.size ?? 1) - 1;
  return [
    branches > 0 ? t("{n} more {n|branch|branches} will be restored when you reopen it.", { n: branches }) : "",
    runs > 0 ? t("{n} other {n|run is|runs are} saved too.", { n: runs }) : "",
    traces > 0 ? t("You will need to reopen imported traces.") : "",
  ].filter(Boolean);
}

async function saveRun({ plan, scenario }: Kept) {
  if (plan) save(`${fileName(scenario)}.json`, "application/json", runText(plan));
}
