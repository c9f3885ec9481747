/** Notices that the open step can no longer be done, and offers a way back. */

import type { App } from "../app/app.ts";
import { runAgain } from "../app/run-again.ts";
import type { Action, StepState } from "../netsplit.js";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";

type Moment = { event: number; at_us: number };

/** `due` is the moment at which the step's action was possible, or null if only a new start is sure to help. */
type Stuck = { due: Moment | null };

export class StuckSteps {
  /** The first moment at which the open step's action was seen to be due. `key` names the run, its actions and the step. */
  #due: (Moment & { key: string }) | null = null;

  /** Returns null unless the open step is stuck. */
  check(app: App, open: number, step?: Pick<StepState, "action">): Stuck | null {
    if (!step || app.run.busy || app.run.waits) return null;
    const { branch, event, at_us } = app.run.need().cursor();
    const actions = app.actions.doneUntil(at_us);
    const key = [app.run.n, branch, actions.length, open].join();
    const earlier = this.#due?.key === key && this.#due.event <= event ? this.#due : null;
    const isGone = step.action === null || lacksMessage(app, step.action);
    if (app.actions.isDue(open) && !isGone) {
      this.#due = earlier ?? { key, event, at_us };
      return null;
    }
    if (earlier && isGone) return { due: earlier };
    return app.time.isOver || isOverdue(app, at_us, actions.at(-1)?.at_us ?? 0) ? { due: null } : null;
  }
}

/** Whether an action is about a message that is not in flight. In a pair, a step's message is the first run's. */
function lacksMessage({ run }: App, action: Action) {
  if (typeof action !== "object" || !("message" in action) || run.focus !== "first") return false;
  return !run
    .need()
    .messages()
    .some(({ id }) => id === action.message.message);
}

/** Whether more time has passed since the reader's last action than the whole scenario takes. */
function isOverdue(app: App, now_us: number, acted_us: number) {
  const lab = app.run.need();
  const { start_us = 0, end_us = 0 } = app.run.scenario ?? {};
  // With other settings or rules the lab gives a step up by itself.
  return now_us - Math.max(acted_us, start_us) > end_us && lab.changes().length === 0;
}

export const whyStuck = ({ due }: Stuck) =>
  due ? t("The run has passed the moment for this step.") : t("This step did not happen as the scenario expects.");

/** The content of a stuck step. */
export function wayBack(app: App, text: string, n: number, stuck: Stuck) {
  const { due } = stuck;
  const press = () => {
    app.time.pause();
    if (due) void app.time.seekEvent(due.event, due.at_us);
    else runAgain(app, { ...app.run.need().plan(), interventions: [] }, t("The scenario starts over."));
  };
  const label = due ? t("Go back to step {n}", { n: n + 1 }) : t("Start over");
  return h(
    "div",
    null,
    h("p", { id: "then" }, h("span", null, text), h("em", null, whyStuck(stuck))),
    h("button", { type: "button", class: "primary", key: "step", onclick: press, "aria-describedby": "then" }, label),
  );
}
