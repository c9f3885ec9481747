/** Handles a trap or a wasm that the browser refuses, and reopens the run in a fresh instance of the wasm. */

import { tracked } from "../../base/settled.ts";
import type { PanicReport, Plan } from "../../netsplit.js";
import type { AddressBar } from "../address/address-bar.ts";
import type { Navigation } from "../address/navigation.ts";
import type { Frames } from "../frames.ts";
import type { Look } from "../run/look.ts";
import type { OpenRun } from "../run/run.ts";
import type { Runs } from "../run/runs.ts";
import type { Wasm } from "./wasm.ts";

/** Where to reopen after a trap: just before the failing event, at the scenario's start, or at the current URL. */
export type Again = "just-before" | "start" | "address";

export class Recovery {
  /** The number of the latest request to reopen. Only that one continues when the wasm has loaded. */
  #turn = 0;

  constructor(
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly look: Look,
    private readonly address: AddressBar,
    private readonly wasm: Wasm,
    private readonly runs: Runs,
    private readonly navigation: Navigation,
  ) {}

  /** @param report the panic report, if any */
  fail(error: unknown, report: PanicReport | null = null) {
    const { failure } = this.run;
    if (failure) return;
    if (this.run.kept && report && report.seed === this.run.kept.seed) this.run.kept.event = report.event;
    const { saved: runs, traces } = this.runs;
    this.run.failure = {
      error,
      kept: this.run.kept,
      loading: this.wasm.instance === null,
      runs: runs.length,
      traces: traces.length,
    };
    this.run.lab = this.runs.trace = null;
    // Saved runs lose their Labs with the instance, but can be rebuilt from a link or plan.
    this.runs.saved = runs.filter(({ kept }) => kept.link ?? kept.plan);
    for (const run of runs) run.lab = null;
    this.runs.traces = [];
    // The code may have caused the trap.
    this.wasm.disallowCode();
    this.look.hovered = this.look.cut = null;
    document.documentElement.dataset.lab = "failed";
    this.frames.changed("failed");
  }

  /** After a trap: a fresh instance of the wasm with the same run. */
  async again(where: Again) {
    const kept = this.run.failure?.kept ?? null;
    const turn = ++this.#turn;
    this.wasm.download.retry();
    try {
      await tracked(this.wasm.load());
      if (turn !== this.#turn) return;
    } catch (error) {
      this.run.failure = { error, kept, loading: true, where };
      this.frames.changed("failed");
      return;
    }
    this.run.failure = null;
    this.frames.changed("failed");
    // The first load may have failed: then the address has not been read yet.
    if (!kept || where === "address") return this.address.lookRead ? this.navigation.openAddress() : this.navigation.begin();
    const { scenario, link, plan } = kept;
    const source = link ? { link } : plan && { plan, ...(scenario && { scenario }) };
    if (source && (where === "just-before" || !scenario)) {
      const at = { event: where === "start" ? 0 : Math.max(0, kept.event - 1) };
      // Fall back to the plan if the link fails.
      const opened = (await this.runs.open(source, at)) || (link && plan && (await this.runs.open({ plan }, at)));
      if (opened) await this.runs.restoreBranches(kept);
    } else if (this.run.hasNoAddress && plan) {
      // Use the plan to keep the broken rules, which the URL does not include.
      await this.runs.openWithoutAddress({ plan: { ...plan, interventions: [] } satisfies Plan, scenario });
    } else {
      await this.runs.open({ scenario, seed: kept.seed });
    }
  }
}
