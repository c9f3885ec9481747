/** Tells a famous failure while it plays. Its actions are ordinary ones, so the reader can rewind, share it, or take over. */

import type { Parts } from "../../app/app.ts";
import type { EventRow, FamousFailureRun } from "../../netsplit.js";

type App = Parts<"settings" | "run" | "caption" | "time" | "look">;

export class Showing {
  /** `left` means that the reader has acted, or has gone to another run or branch. */
  state: "playing" | "done" | "left" = "playing";
  #branch: string;
  #restore: () => void;

  constructor(
    private readonly app: App,
    /** A change of language replaces it with its translation. */
    public computed: FamousFailureRun,
  ) {
    this.#branch = app.run.branchKey;
    const { retell } = app.caption;
    app.caption.retell = (event) => this.#asStep(event) ?? retell(event);
    // A violation may come before the harm that it leads to.
    const passViolations = () => app.lab?.pauseOn("violation", false);
    passViolations();
    // A change of any setting, such as the language, applies the reader's choice again.
    app.settings.addEventListener("change", passViolations);
    this.#restore = () => {
      app.settings.removeEventListener("change", passViolations);
      app.caption.retell = retell;
      app.lab?.pauseOn("violation", app.settings.values.stopAtViolation);
    };
  }

  /** The text of the latest step before the cursor. */
  get step() {
    const now_us = this.app.run.need().cursor().at_us;
    return this.computed.steps.findLast(({ at_us }) => at_us <= now_us)?.text;
  }

  /** Call this whenever the cursor has moved. */
  follow() {
    const { run } = this.app;
    if (run.branchKey !== this.#branch) return this.leave();
    if (run.need().cursor().at_us < this.computed.end_us) return;
    this.leave();
    this.state = "done";
    void this.#conclude();
  }

  /** Holds the last frame, once all events of its instant have happened. */
  async #conclude() {
    const { run, time, caption, look } = this.app;
    await time.seekTime(this.computed.end_us);
    if (run.branchKey !== this.#branch || run.hidesAnswers) return;
    if (run.isPair) look.focusOn(this.computed.focus);
    // With other settings a famous failure has no written result, so the failed check or the status card tells it.
    const { result } = this.computed;
    if (caption.violatedCount > 0) caption.tell("violation", { text: result || undefined });
    else caption.show({ text: result || this.#status, is_result: true });
  }

  get #status() {
    const service = this.app.run.need().service();
    return service ? `${service.headline}. ${service.reason}` : "";
  }

  leave() {
    this.state = "left";
    this.#restore();
    this.#restore = () => {};
  }

  /** A step may have several actions, and its text tells them all. */
  #asStep(event: EventRow) {
    const step = this.computed.steps.find(({ at_us }) => at_us === event.at_us);
    const isOwn = event.key.startsWith("world.") && this.app.run.branchKey === this.#branch;
    return step && isOwn ? { ...event, text: step.text } : null;
  }
}
