/** An exercise's tests as one row of chips. Where they do not fit, the failed ones stay, and a summary opens all. */

import { html, nothing } from "lit-html";
import { guard } from "lit-html/directives/guard.js";
import type { Parts } from "../../app/app.ts";
import { type Tests, testsOf } from "../../app/code/tests.ts";
import { t } from "../../base/language.ts";
import type { Exercise, TestReport, TestResult } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { button } from "../../ui/templates.ts";
import { verdictIcon } from "../../ui/verdict-icon.ts";
import { nextLink } from "../story/onward.ts";

type App = Parts<"wasm" | "run" | "caption" | "look" | "code">;

type Status = Parameters<typeof verdictIcon>[0];

const iconOf = (status: Status) => guard([status], () => (status === "holds" ? icon("tick") : verdictIcon(status)));

/** @param onOpened is called when a failure's run has opened */
export function testRow(app: App, exercise: Exercise, onOpened: () => void) {
  const tests = testsOf(app);
  const { report, testing, shortening } = tests;
  const isBusy = testing !== null || shortening !== null;
  const results = report?.tests ?? exercise.tests;
  const isOpen = (test: number) => tests.opened?.test === test && tests.opened.run === app.run.n;
  const open = (test: number, seed: number) => tests.openFailure(test, seed).then(() => isOpen(test) && onOpened());
  const chip = (result: TestResult, test: number) => {
    const { failure, name, done, passed } = result;
    if (!failure) return quietChip(result);
    return html`<li class="failed"><button type="button" aria-current=${isOpen(test) || shortening?.test === test} title=${failure.reason}
      @click=${() => open(test, failure.seed)}>${iconOf("violated")}<span>${name}<span class="test-count">:
      ${t("{n} of {all} {n|fails|fail}", { n: done - passed, all: result.seeds })}</span></span></button></li>`;
  };
  const chips = html`
    <button type="button" class="quiet test-summary" aria-expanded=${tests.isExpanded} @click=${() => tests.toggle()}>${summaryOf(results)}</button>
    <ul aria-label=${t("Tests")}>${results.map(chip)}</ul>`;
  return html`
    <div class="code-tests ${tests.isStale ? "stale" : ""}" ?data-shortening=${shortening !== null}>
      ${button(isBusy ? t("Stop") : t("Run the tests"), () => (isBusy ? tests.stop() : tests.start()), { key: "test" })}
      <p role="status" class="hidden">${statusOf(tests)}</p>
      ${noteOn(tests)}
      ${tests.pass ? solved(app, report?.cost) : chips}
      ${isBusy ? progress(testing ? report : null) : null}
    </div>`;
}

/** The chip of a test that has not failed. */
function quietChip({ name, seeds, done, passed }: TestResult) {
  const score = t("{n} of {all} {n|passes|pass}", { n: passed, all: seeds });
  const isUnderWay = done > 0 && done < seeds;
  return html`<li title=${score}>${iconOf(passed === seeds ? "holds" : "unknown")} ${name}
    <small class=${isUnderWay ? "" : "hidden"}>${isUnderWay ? t("{n} of {all}", { n: done, all: seeds }) : score}</small></li>`;
}

function summaryOf(results: TestResult[]) {
  const all = results.length;
  if (results.every(({ done }) => done === 0)) return t("{n} {n|test|tests}", { n: all });
  return t("{n} of {all} {n|passes|pass}", { n: results.filter(({ passed, seeds }) => passed === seeds).length, all });
}

/** @param cost the messages per operation, if they have a limit */
function solved(app: App, cost = "") {
  const { scenario } = app.run;
  const next = () => {
    const link = scenario && nextLink(app, scenario);
    link?.classList.add("primary");
    return link;
  };
  return html`<p class="test-solved">${iconOf("holds")} <span><b>${t("Solved")}</b> <span class="test-caveat">${t("Not a proof")}</span></span>
    <small>${cost}</small></p>${guard([scenario?.id], next)}`;
}

/** Without a report, the bar shows no share. */
const progress = (report: TestReport | null) =>
  html`<progress aria-label=${t("Tests")} max=${report?.total ?? 1} value=${report?.done ?? nothing}></progress>`;

/** The visible form of a status that the chips do not show. */
function noteOn({ report, testing, shortening, refusal, isStale }: Tests) {
  const isStopped = report !== null && report.done < report.total && t("Stopped");
  const note = testing || shortening ? shortening && t("Shortening…") : refusal || (isStale ? t("Earlier code") : isStopped);
  return note ? html`<small class=${refusal ? "test-refusal" : ""} aria-hidden="true">${note}</small>` : null;
}

function statusOf({ report, testing, shortening, refusal, isStale }: Tests) {
  if (shortening) return t("Looking for the shortest run…");
  if (testing) return t("The tests are running…");
  if (refusal || !report) return refusal;
  if (isStale) return t("These results are for earlier code.");
  if (report.passed) return t("All tests pass. This is not a proof.");
  if (report.done < report.total) return t("Stopped after run {n} of {all}.", { n: report.done, all: report.total });
  return t("Select a failed test to see its shortest run.");
}
