/** The tests of the open exercise: the running jobs and the latest report. They outlive the runs of that exercise. */

import { t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import { refusal } from "../../base/words.ts";
import type { Lab, Result, TestReport } from "../../netsplit.js";
import type { Parts } from "../app.ts";
import { idOfRun } from "../progress/own-track.ts";
import { finish } from "../progress/progress.ts";

type App = Parts<"run" | "caption" | "look" | "code">;

export class Tests {
  report: TestReport | null = null;
  /** The reason that the last job failed. */
  refusal = "";
  /** Stops the running tests. */
  testing: AbortController | null = null;
  /** The search for the shortest run of the test with this index. The other tests go on meanwhile. */
  shortening: { control: AbortController; test: number } | null = null;
  /** The test whose shortest run was opened last, and that run's serial number. */
  opened: { test: number; run: number } | null = null;
  /** Whether the reader has opened all chips of a row that is too short for them. */
  isExpanded = false;
  /** The code that the report is about. */
  #code = "";
  #exercise: string;
  /** The reports of the exercises that the reader has left, each with its code. */
  #left = new Map<string, [TestReport | null, string]>();

  constructor(private readonly app: App) {
    this.#exercise = identityOf(app);
    app.on(["open", "failed"], () => this.#follow());
  }

  /** Whether the reader has edited the code since the report. */
  get isStale() {
    return this.report !== null && this.#code !== this.app.code.text;
  }

  get pass() {
    return Boolean(this.report?.passed) && !this.isStale;
  }

  /** Tests the editor's code. */
  async start() {
    this.stop();
    const control = new AbortController();
    this.testing = control;
    this.report = this.opened = null;
    this.refusal = "";
    this.#code = this.app.code.text;
    await tracked(this.#test(control.signal)).finally(() => {
      if (this.testing === control) this.testing = null;
      this.app.changed("code");
    });
  }

  /** Another person's solution does not count as the reader's progress. */
  async #test(signal: AbortSignal) {
    const { code } = this.app;
    const { text, isForeign } = code;
    const id = idOfRun(this.app);
    // The picture should show the code that is tested.
    const isAllowed = await (code.waits || text !== code.program?.code ? code.run(text) : code.allow(text));
    if (!isAllowed || signal.aborted) return;
    const untouched = placeOf(this.app);
    const onProgress = (report: TestReport) => {
      if (signal.aborted) return;
      const hadFailed = this.report?.tests.some(({ failure }) => failure);
      this.#show(report);
      if (!hadFailed) void this.#replacePassingRun(report, () => placeOf(this.app) === untouched);
    };
    const report = await this.#ask(signal, (lab) => lab.testCode(text, { signal, onProgress }));
    if (report?.passed && id !== "" && !isForeign) finish(id);
  }

  /** A picture that passes would seem to contradict a failed test. A reader who has moved on keeps the run, and gets a hint. */
  async #replacePassingRun({ tests }: TestReport, isUntouched: () => boolean) {
    const { caption } = this.app;
    const test = tests.findIndex(({ failure }) => failure);
    const failure = tests[test]?.failure;
    if (!failure || caption.violatedCount > 0) return;
    caption.say(t("A test has failed in another run. Select it to see that run."));
    if (isUntouched()) await this.openFailure(test, failure.seed, isUntouched);
  }

  /**
   * Opens the shortest run in which the tested code fails a test.
   * @param isWanted is asked when that run has been found
   */
  async openFailure(test: number, seed: number, isWanted = () => true) {
    this.stopShortening();
    const job = { control: new AbortController(), test };
    this.shortening = job;
    this.refusal = "";
    await tracked(this.#openShortest(test, seed, job.control.signal, isWanted)).finally(() => {
      if (this.shortening === job) this.shortening = null;
      this.app.changed("code");
    });
  }

  async #openShortest(test: number, seed: number, signal: AbortSignal, isWanted: () => boolean) {
    const failure = await this.#ask(signal, (lab) => lab.shortestFailure(this.#code, test, seed, { signal }));
    if (!failure || !isWanted()) return;
    // The shortest run may fail with other values or nodes, and the chip must agree with the picture.
    const listed = this.report?.tests[test]?.failure;
    if (listed) listed.reason = failure.reason;
    await this.app.code.openFailure(failure);
    if (!signal.aborted) this.opened = { test, run: this.app.run.n };
  }

  /** A report has its texts in one language, so the same code is tested again. */
  async translate() {
    this.#left.clear();
    if (!this.report && !this.testing) return;
    this.stop();
    const control = new AbortController();
    this.testing = control;
    const report = await tracked(this.#ask(control.signal, (lab) => lab.testCode(this.#code, { signal: control.signal })));
    if (this.testing === control) [this.testing, this.report] = [null, report];
    this.app.changed("code");
  }

  toggle() {
    this.isExpanded = !this.isExpanded;
    this.app.changed("code");
  }

  stop() {
    this.testing?.abort();
    this.testing = null;
    this.stopShortening();
  }

  stopShortening() {
    this.shortening?.control.abort();
    this.shortening = null;
    this.app.changed("code");
  }

  /** Returns null if the job was stopped or refused. */
  async #ask<T>(signal: AbortSignal, call: (lab: Lab) => Promise<Result<T>>) {
    const result = await call(this.app.run.need());
    if (signal.aborted) return null;
    if (!result.ok) this.refusal = refusal(result.error);
    return result.ok ? result.value : null;
  }

  /** A known failure stays as it is, because it may have the reason of its shortest run. */
  #show(report: TestReport) {
    for (const [n, test] of report.tests.entries()) test.failure = this.report?.tests[n]?.failure ?? test.failure;
    this.report = report;
    this.app.changed("code");
  }

  #follow() {
    const exercise = identityOf(this.app);
    if (exercise === this.#exercise) return;
    this.#left.set(this.#exercise, [this.report, this.#code]);
    this.#exercise = exercise;
    [this.report, this.#code] = this.#left.get(exercise) ?? [null, ""];
    this.opened = null;
    this.refusal = "";
    this.stop();
  }
}

/** A text that changes with the exercise or its file, each of which outdates a report. */
function identityOf({ lab, run }: App) {
  const exercise = run.failure ? null : lab?.exercise();
  return exercise ? JSON.stringify([run.scenario?.id, run.need().plan().lesson]) : "";
}

/** A text that changes when the reader edits the code, moves in time, acts, or looks at something else. */
const placeOf = ({ lab, run, code, look }: App) =>
  JSON.stringify([run.n, lab?.cursor(), code.text, look.codeTab, look.view, look.selected]);

/** The tests of the open exercise. */
export const testsOf = (app: App) => (app.code.tests ??= new Tests(app));
