/** The tests of the open exercise: the running job and the latest report. They outlive the runs of that exercise. */

import type { App } from "../app/app.ts";
import { tracked } from "../app/settled.ts";
import { idOfRun } from "../course/own-track.ts";
import { finish } from "../course/progress.ts";
import type { Lab, Result, TestReport } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { refusal } from "../ui/words.ts";

export class Tests {
  report: TestReport | null = null;
  /** The reason that the last job failed. */
  refusal = "";
  /** The running job. `test` is the index of the test whose shortest run it looks for. */
  job: { control: AbortController; test: number | null } | null = null;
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

  /** Tests the editor's code. Another person's solution does not count as the reader's progress. */
  async start() {
    const { code } = this.app;
    const { text, isForeign } = code;
    const id = idOfRun(this.app);
    this.report = this.opened = null;
    this.#code = text;
    let untouched = "";
    let failed: TestReport | null = null;
    await this.#work(null, async (signal) => {
      // The picture should show the code that is tested.
      const isAllowed = await (code.waits || text !== code.program?.code ? code.run(text) : code.allow(text));
      if (!isAllowed || signal.aborted) return;
      untouched = placeOf(this.app);
      const onProgress = (report: TestReport) => void (signal.aborted || this.#show(report));
      const report = await this.#ask(signal, (lab) => lab.testCode(text, { signal, onProgress }));
      if (report) this.#show(report);
      if (report?.passed && id !== "" && !isForeign) finish(id);
      else failed = report;
    });
    if (failed) await this.#replacePassingRun(failed, () => placeOf(this.app) === untouched);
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
  openFailure(test: number, seed: number, isWanted = () => true) {
    return this.#work(test, async (signal) => {
      const failure = await this.#ask(signal, (lab) => lab.shortestFailure(this.#code, test, seed, { signal }));
      if (!failure || !isWanted()) return;
      // The shortest run may fail with other values or nodes, and the chip must agree with the picture.
      const listed = this.report?.tests[test]?.failure;
      if (listed) listed.reason = failure.reason;
      await this.app.code.openFailure(failure);
      if (!signal.aborted) this.opened = { test, run: this.app.run.n };
    });
  }

  toggle() {
    this.isExpanded = !this.isExpanded;
    this.app.changed("code");
  }

  stop() {
    this.job?.control.abort();
    this.job = null;
    this.app.changed("code");
  }

  /** Replaces the running job. */
  async #work(test: number | null, work: (signal: AbortSignal) => Promise<void>) {
    this.stop();
    const job = { control: new AbortController(), test };
    this.job = job;
    this.refusal = "";
    await tracked(work(job.control.signal)).finally(() => {
      if (this.job === job) this.job = null;
      this.app.changed("code");
    });
  }

  /** Returns null if the job was stopped or refused. */
  async #ask<T>(signal: AbortSignal, call: (lab: Lab) => Promise<Result<T>>) {
    const result = await call(this.app.run.need());
    if (signal.aborted) return null;
    if (!result.ok) this.refusal = refusal(result.error);
    return result.ok ? result.value : null;
  }

  #show(report: TestReport) {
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

/** A text that changes with the exercise, its file or its language, each of which outdates a report. */
function identityOf({ lab, run }: App) {
  const exercise = run.failure ? null : lab?.exercise();
  return exercise ? JSON.stringify([exercise, run.need().plan().lesson]) : "";
}

/** A text that changes when the reader edits the code, moves in time, acts, or looks at something else. */
const placeOf = ({ lab, run, code, look }: App) =>
  JSON.stringify([run.n, lab?.cursor(), code.text, look.codeTab, look.view, look.selected]);

/** The tests of the open exercise. */
export const testsOf = (app: App) => (app.code.tests ??= new Tests(app));
