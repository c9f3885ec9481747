/** The score of an assignment. For a partial score, it runs the exercise's tests on the starting code too. */

import type { Parts } from "../../app/app.ts";
import { passedCount, pointsOf } from "../../app/code/points.ts";
import { tracked } from "../../base/settled.ts";
import type { TestReport } from "../../netsplit.js";
import { isComplete } from "./results.ts";

type App = Parts<"wasm" | "run" | "code">;

export class Scorer {
  /** The number of tests that the starting code passes. Null until it is measured. */
  #baseline: number | null = null;
  #isMeasuring = false;
  /** The last report that was looked at. */
  #seen: TestReport | null = null;
  /** The best complete report that has had no score yet. The reader may test again before the baseline is known. */
  #unscored: TestReport | null = null;

  constructor(
    private readonly app: App,
    private readonly startingCode: string,
  ) {}

  /** An edit during the tests does not void their result. */
  score(): number | null {
    const report = this.app.code.tests?.report;
    if (report?.passed || isComplete(this.app)) return 100;
    if (report && report !== this.#seen) this.#note(report);
    if (this.#baseline === null) return null;
    const scored = this.#unscored ?? report;
    this.#unscored = null;
    if (!scored || scored.done < scored.total) return null;
    const { points, outOf } = pointsOf(scored.tests, this.#baseline);
    return Math.min(Math.round((100 * points) / outOf), 99);
  }

  #note(report: TestReport) {
    this.#seen = report;
    if (this.#baseline === null && report.tests.some(({ failure }) => failure)) void tracked(this.#measure());
    if (report.done < report.total) return;
    if (passedCount(report.tests) >= passedCount(this.#unscored?.tests ?? [])) this.#unscored = report;
  }

  /** It follows the reader's *Run the tests*, so no code runs unasked. After a failure, the next report tries again. */
  async #measure() {
    if (this.#isMeasuring) return;
    this.#isMeasuring = true;
    const { app, startingCode } = this;
    await app.wasm.allowCode(startingCode);
    const report = await app.lab?.testCode(startingCode);
    this.#isMeasuring = false;
    if (!report?.ok) return;
    this.#baseline = passedCount(report.value.tests);
    app.changed("code");
  }
}
