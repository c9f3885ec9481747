/** The list of an exercise's tests, with their progress and results. */

import { html } from "lit-html";
import { guard } from "lit-html/directives/guard.js";
import type { App } from "../app/app.ts";
import type { Exercise, TestReport, TestResult } from "../netsplit.js";
import { verdictIcon } from "../ui/icons.ts";
import { t } from "../ui/language.ts";
import { button } from "../ui/templates.ts";
import { type Tests, testsOf } from "./tests.ts";

const iconOf = (status: Parameters<typeof verdictIcon>[0]) => guard([status], () => verdictIcon(status));

/** @param onOpened is called when a failure's run has opened */
export function testList(app: App, exercise: Exercise, onOpened: () => void) {
  const tests = testsOf(app);
  const { report, job } = tests;
  const results = report?.tests ?? exercise.tests.map((test) => ({ ...test, done: 0, passed: 0, failure: null }));
  const isOpen = (test: number) => tests.opened?.test === test && tests.opened.run === app.run.n;
  const open = (test: number, seed: number) => tests.openFailure(test, seed).then(() => isOpen(test) && onOpened());
  const item = (result: TestResult, test: number) => {
    const { failure } = result;
    if (!failure) return html`<li><div>${cells(result)}</div></li>`;
    return html`<li><button type="button" aria-current=${isOpen(test) || job?.test === test} title=${failure.reason}
      @click=${() => open(test, failure.seed)}>${cells(result)}</button></li>`;
  };
  return html`
    <section class="code-tests ${tests.isStale ? "stale" : ""}">
      <div class="code-heading">
        <h3><button type="button" aria-expanded=${!tests.isFolded} @click=${() => tests.toggle()}>${t("Tests")}</button></h3>
        <p role="status">${statusOf(tests)}</p>
        ${button(job ? t("Stop") : t("Run the tests"), () => (job ? tests.stop() : tests.start()), { key: "test" })}
      </div>
      ${job?.test === null ? html`<progress aria-label=${t("Tests")} max=${report?.total ?? 1} value=${report?.done ?? 0}></progress>` : null}
      <ul ?hidden=${tests.isFolded}>${results.map(item)}</ul>
      ${report && exercise.messages_limit !== null && !tests.isFolded ? cost(report) : null}
    </section>`;
}

function cells({ name, seeds, done, passed, failure }: TestResult) {
  const score =
    done > 0
      ? html`<b>${t("{n} of {all}", { n: passed, all: seeds })}</b>`
      : html`<small>${t("{n} {n|run|runs}", { n: seeds })}</small>`;
  return html`${iconOf(failure ? "violated" : passed === seeds ? "holds" : "unknown")}
    <span>${name}</span> ${score} ${failure ? html`<small class="reason">${failure.reason}</small>` : null}`;
}

function cost({ cost, within_limit, done, total }: TestReport) {
  const status = done < total ? "unknown" : within_limit ? "holds" : "violated";
  return cost === "" ? null : html`<p class="code-cost">${iconOf(status)} ${cost}</p>`;
}

function statusOf({ report, job, refusal, isStale }: Tests) {
  if (job) return job.test === null ? t("The tests are running…") : t("Looking for the shortest run…");
  if (refusal) return refusal;
  if (!report) return t("Each run has a different seed.");
  if (isStale) return t("These results are for earlier code.");
  if (report.passed) return t("All tests pass.");
  if (report.done < report.total) return t("Stopped after run {n} of {all}.", { n: report.done, all: report.total });
  const hasFailure = report.tests.some(({ failure }) => failure);
  return hasFailure ? t("Select a failed test to see its shortest run.") : t("The code sends too many messages.");
}
