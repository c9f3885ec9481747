/** The branch that a run's diagram is compared with. */

import type { App } from "../app/app.ts";
import { t } from "../ui/language.ts";
import { count } from "../ui/words.ts";

type Of = {
  app: () => App;
  isConnected: () => boolean;
  /** The first event that differs. */
  found: (event: number) => void;
  ask: () => void;
};

export class CompareBranch {
  branch: number | null = null;
  /** With which one the page compares. */
  #followed: number | null = null;
  #of;

  constructor(of: Of) {
    this.#of = of;
  }

  /** @param branch null: with none any more */
  compare(branch: number | null) {
    if (!this.#take(branch)) return;
    if (branch !== null) this.#tell();
  }

  /** What the page compares with is compared with here, too; the page says what differs. */
  follow(branch: number | null) {
    if (branch === this.#followed) return;
    this.#followed = branch;
    this.#take(branch);
  }

  /** The run or its branch is another one: it is compared with nothing. */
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
    if (!diff) return void requestAnimationFrame(() => this.#tell());
    if (diff.first === null) app.caption.say(t("Both branches have the same events so far."));
    else {
      app.caption.say(
        t("The branches diverge at event {n}: {here} events are only in this one, {there} only in the other.", {
          n: count(diff.first + 1),
          here: count(diff.only_here),
          there: count(diff.only_there),
        }),
      );
      this.#of.found(Math.min(diff.first, lab.eventCount() - 1));
    }
    this.#of.ask();
  }
}
