/** The branch that a run's diagram is compared with. */

import { likenessOf } from "../../app/address/compared-branches.ts";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";
import { count } from "../../base/words.ts";

type App = Parts<"caption">;

type Of = {
  app: () => App;
  isConnected: () => boolean;
  /** The first event that differs. */
  found: (event: number) => void;
  ask: () => void;
};

export class CompareBranch {
  branch: number | null = null;
  /** The branch in the page's comparison. */
  #followed: number | null = null;
  #of;

  constructor(of: Of) {
    this.#of = of;
  }

  /** @param branch null ends the comparison */
  compare(branch: number | null) {
    if (!this.#take(branch)) return;
    if (branch !== null) this.#tell();
  }

  /** Mirrors the page's comparison. The page reports the difference. */
  follow(branch: number | null) {
    if (branch === this.#followed) return;
    this.#followed = branch;
    this.#take(branch);
  }

  /** Ends the comparison when the run or branch changes. */
  forget() {
    this.branch = this.#followed = null;
  }

  #take(branch: number | null) {
    const taken = this.#of.app().lab?.spaceTimeCompare(branch).ok ?? false;
    if (taken) this.branch = branch;
    this.#of.ask();
    return taken;
  }

  #tell() {
    const app = this.#of.app();
    const { lab } = app;
    if (!lab || this.branch === null || !this.#of.isConnected()) return;
    const diff = lab.spaceTimeDiff();
    if (!diff) return void requestFrame(() => this.#tell());
    if (diff.first === null) {
      const found = lab.divergence(lab.cursor().branch, this.branch);
      app.caption.say((found.ok && found.value?.text) || likenessOf(lab, this.branch));
    } else {
      app.caption.say(
        t("The branches diverge at event {n}: {here} {here|event is|events are} only in this one, {there} only in the other.", {
          n: count(diff.first + 1),
          here: diff.only_here,
          there: count(diff.only_there),
        }),
      );
      this.#of.found(Math.min(diff.first, lab.eventCount() - 1));
    }
    this.#of.ask();
  }
}
