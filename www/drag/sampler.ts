/** Samples how the run ends for each time of an action. It needs the full module, and downloads that without a dialog. */

import type { App } from "../app/app.ts";
import { tracked } from "../app/settled.ts";
import type { Range } from "../diagram/window.ts";
import type { Sweep } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { refusal } from "../ui/words.ts";

/** A run with more events takes long to replay, and gets fewer samples. */
const LONG_EVENTS = 5000;
const SAMPLES = { short: 32, long: 12 };

export class Sampler {
  sweep: Sweep | null = null;
  problem: string | null = null;
  #range: Range | null = null;
  #job = new AbortController();

  constructor(
    private readonly app: App,
    private readonly ids: number[],
    private readonly changed: () => void,
  ) {}

  /** Starts again if the range is a new one. */
  cover(range: Range) {
    if (range.from === this.#range?.from && range.to === this.#range.to) return;
    this.stop();
    this.#range = range;
    this.#job = new AbortController();
    this.sweep = this.problem = null;
    void tracked(this.#sample(range, this.#job.signal));
  }

  stop() {
    this.#job.abort();
  }

  async #sample({ from, to }: Range, signal: AbortSignal) {
    const { wasm, run } = this.app;
    const show = (sweep: Sweep | null, problem: string | null = null) => {
      if (signal.aborted) return;
      [this.sweep, this.problem] = [sweep, problem];
      // The Lab reports its progress from within a call, where the page must not read it.
      queueMicrotask(this.changed);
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
