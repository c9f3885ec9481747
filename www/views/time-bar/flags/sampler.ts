/** Samples how the run ends for each time of an action. It needs the full module, and downloads that without a dialog. */

import type { Parts } from "../../../app/app.ts";
import { t } from "../../../base/language.ts";
import { tracked } from "../../../base/settled.ts";
import { refusal } from "../../../base/words.ts";
import type { Sample, Stretch, Sweep } from "../../../netsplit.js";
import type { Range } from "../../space-time/window.ts";

type App = Parts<"wasm" | "run">;

/** A run with more events takes long to replay, and gets fewer samples. */
const LONG_EVENTS = 5000;
const SAMPLES = { short: 32, long: 12 };

export class Sampler {
  problem: string | null = null;
  #swept: Sweep | null = null;
  /** The reader's own runs that were kept, or that the sweep did not foresee. */
  #own: Sample[] = [];
  #range: Range | null = null;
  #job = new AbortController();

  constructor(
    private readonly app: App,
    private readonly ids: number[],
    private readonly until_us: number,
  ) {}

  /** The sweep with the reader's own runs. If one of them refutes a stretch, only the single runs are left. */
  get sweep(): Sweep | null {
    const swept = this.#swept;
    if (!swept) return null;
    const points = [...swept.points, ...this.#own].sort((a, b) => a.at_us - b.at_us);
    return { ...swept, points, varies: swept.varies || this.#own.some((sample) => refutes(sample, swept)) };
  }

  add(sample: Sample) {
    this.#own.push(sample);
  }

  /** Keeps a run that the reader only passes if it refutes a stretch, or may yet do so. */
  check(sample: Sample) {
    if (!this.#swept?.done || refutes(sample, this.#swept)) this.add(sample);
  }

  /** Starts again if the range is a new one. */
  cover(range: Range) {
    if (range.from === this.#range?.from && range.to === this.#range.to) return;
    this.stop();
    this.#range = range;
    this.#job = new AbortController();
    this.#swept = this.problem = null;
    this.#own = [];
    void tracked(this.#sample(range, this.#job.signal));
  }

  stop() {
    this.#job.abort();
    this.#range = null;
  }

  async #sample({ from, to }: Range, signal: AbortSignal) {
    const { wasm, run } = this.app;
    // The Lab reports its progress from within a call, so this must not read the Lab.
    const show = (sweep: Sweep | null, problem: string | null = null) => {
      if (signal.aborted) return;
      [this.#swept, this.problem] = [sweep, problem];
      this.app.changed("hand");
    };
    const tools = wasm.tools ?? (await Promise.race([wasm.useFull(), wasm.download.failure()]).catch(() => null));
    const copy = tools && !signal.aborted && (await wasm.withTools(run.need()));
    if (!copy) return show(null, t("The lab could not be loaded. Check your connection."));
    const samples = copy.lab.cursor().events > LONG_EVENTS ? SAMPLES.long : SAMPLES.short;
    try {
      const swept = await copy.lab.sweep(this.ids, {
        from_us: from,
        to_us: to,
        samples,
        until_us: this.until_us,
        limit_us: run.embedLimits.limit_us,
        signal,
        onProgress: (sweep) => show(sweep),
      });
      if (swept.ok) show(swept.value);
      else show(null, refusal(swept.error));
    } finally {
      copy.release();
    }
  }
}

const endsLike = (a: Sample | Stretch, b: Sample) => a.name === b.name && a.harm === b.harm && a.warning === b.warning;

/** The index of a run's stretch, or -1. Just before a border, the run may already end like the next one. */
export function stretchOf(sample: Sample, stretches: Stretch[]) {
  return stretches.findIndex((stretch) => sample.at_us <= stretch.to_us && endsLike(stretch, sample));
}

/** Whether a run ends like neither of the samples around it. */
function refutes(sample: Sample, { points, done, varies }: Sweep) {
  const { at_us } = sample;
  const around = [points.findLast((point) => point.at_us <= at_us), points.find((point) => point.at_us >= at_us)];
  return done && !varies && !around.some((point) => point && endsLike(point, sample));
}
