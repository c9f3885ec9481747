/** The story of a run that a search has found. It takes the place of the scenario's question and steps. */

import type { Parts } from "../../app/app.ts";
import type { FoundRun } from "../../app/explorer/explorer.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import { foot } from "./folds.ts";

type App = Parts<"run" | "time" | "actions" | "runs" | "navigation" | "explorer">;

export const foundHead = ({ finding }: FoundRun) => ({
  question: t("Found by the search: {title}", { title: finding.title }),
  sentences: finding.verdict,
});

/** Draws the steps, with the main button at the first one after the cursor. Returns whether they changed. */
export function drawFoundStory(app: App, found: FoundRun, places: { steps: HTMLElement; end: HTMLElement }) {
  const { steps } = found.finding;
  const { event } = app.run.need().cursor();
  const ahead = steps.findIndex((step) => step.event > event);
  const next = Math.max(0, ahead);
  const show = () => (app.explorer.place ? app.explorer.show(next + 1) : app.time.seekEvent(steps[next]?.event ?? 0));
  const item = (text: string, n: number) => {
    if (n !== next) return h("li", null, h("span", null, text));
    const label = ahead < 0 ? t("Go to the first step") : t("Show this step");
    const button = h(
      "button",
      { type: "button", class: "primary", key: "step", onclick: show, "aria-describedby": "then" },
      label,
    );
    return h("li", { "aria-current": "step" }, h("div", null, h("p", { id: "then" }, text), button));
  };
  redraw(places.end, [app.run.n, found.origin], () => [
    foot(h("button", { type: "button", key: "leave", onclick: () => leave(app, found) }, t("Return to your run"))),
  ]);
  return redraw(places.steps, [steps, ahead], () => steps.map(({ text }, n) => item(unbroken(text), n)));
}

function leave({ run, runs, time, actions, navigation }: App, { origin }: FoundRun) {
  const saved = runs.saved.find(({ n }) => n === origin.run);
  if (origin.run === run.n) {
    actions.switchBranch(origin.branch);
    void time.seekEvent(origin.event, origin.at_us);
  } else if (saved) runs.backTo(saved);
  else navigation.visit(run.scenario?.id || run.need().system().id);
}
