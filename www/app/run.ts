/** The open run: its Lab, its texts, and a backup outside the wasm that survives a trap. */

import type { Comparison } from "../compare/compare.ts";
import type { Lab, Provenance, ScenarioText, SystemText } from "../netsplit.js";
import { currentBranchOf } from "./branches.ts";
import { Stopped } from "./core.ts";
import type { Frames } from "./frames.ts";
import type { Again } from "./recovery.ts";

export type Kept = {
  /** Empty for a run without a scenario. */
  scenario: string;
  seed: string;
  link: Uint8Array | null;
  /** The fallback for the link. */
  plan: object | null;
  event: number;
  branch: number;
  /** By number, each as it was left. */
  branches: Map<number, KeptBranch>;
};

export type KeptBranch = { name: string; link: Uint8Array | null };

export type Failure = {
  error: unknown;
  kept: Kept | null;
  loading: boolean;
  /** Where to reopen the run once the wasm loads. */
  where?: Again;
  /** How many other runs and traces were open. */
  runs?: number;
  traces?: number;
};

/** How often the link of a run that plays is taken anew, for the case that the lab stops. */
const KEEP_MS = 2000;

export class OpenRun {
  lab: Lab | null = null;
  failure: Failure | null = null;
  /** Two branches that stand beside each other. */
  comparing: Comparison | null = null;
  /** The backup. */
  kept: Kept | null = null;
  /** What the scenario tells and asks. */
  scenario: ScenarioText | null = null;
  #keptAt = 0;
  /** Which of the runs that were opened is open: tells one from another with the same names. */
  n = 0;
  /** What the system tells of itself, with the rules that are broken. */
  system: SystemText | null = null;
  /** Whether the open run comes from no address: from a file, or with other rules. */
  hasNoAddress = false;
  /** Whether this is the run that its link promised; null if it was not opened from one. */
  provenance: Provenance | null = null;

  constructor(private readonly frames: Frames) {}

  /** Whether the run plays. */
  get playing() {
    return this.lab !== null && this.failure === null && this.lab.cursor().playing;
  }

  /** A long piece of work is under way. */
  get busy() {
    return this.lab !== null && this.failure === null && this.lab.cursor().busy;
  }

  /** The lab, which is open. */
  need() {
    if (!this.lab) throw new Stopped("no run is open");
    return this.lab;
  }

  /** The run or the cursor moved. */
  moved() {
    if (this.kept) this.kept.event = this.need().cursor().event;
    this.frames.changed("moment");
  }

  /** Backs up the user's actions as a plan and, if they fit, as a link. */
  keepPlan() {
    const { kept } = this;
    if (kept) {
      const link = this.need().link();
      kept.link = link.ok ? link.value : null;
      kept.plan = this.need().plan();
      const branch = currentBranchOf(this.need());
      if (branch) {
        kept.branch = branch.id;
        kept.branches.set(branch.id, { name: branch.name, link: kept.link });
      }
    }
    this.#keptAt = performance.now();
  }

  keepPlanIfDue() {
    if (performance.now() - this.#keptAt >= KEEP_MS) this.keepPlan();
  }
}
