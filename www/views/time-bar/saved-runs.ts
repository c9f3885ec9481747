/**
 * The way back to saved runs: a button that names the newest. It opens a menu if there are more. A scenario
 * has that button only for its own runs, and a lesson's second run has none.
 */

import type { Parts } from "../../app/app.ts";
import type { Run } from "../../app/run/runs.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { type Item, openMenu } from "../../ui/menu.ts";

type App = Parts<"run" | "runs">;

/** The longest name on a button, in characters: beside the scrubber, and in a row below it. */
const NAME_MAX = { narrow: 20, wide: 45 };

const narrow = matchMedia("(width < 768px), (height < 800px)");

/** Whether the way back to a run is under More. */
function isUnderMore({ lab, run: { scenario } }: App, saved: Run) {
  if (lab?.lessonParts()?.is_fix) return true;
  if (!scenario || (scenario.id === "" && scenario.steps.length === 0)) return false;
  return scenario.id ? saved.scenario.id !== scenario.id : saved.scenario.title !== scenario.title;
}

/** Newest first. */
const itemsFor = (app: App, runs: Run[]) =>
  runs.map((run) => ({ label: labelOf(app, run), run: () => app.runs.backTo(run) })).reverse();

/** The menu of the runs that the button leaves out. */
export function otherRunsItem(app: App): Item {
  const runs = app.runs.saved.filter((run) => isUnderMore(app, run));
  return { label: t("Back to…"), offered: runs.length > 0, run: (at) => openMenu(t("Back to…"), itemsFor(app, runs), at) };
}

export function drawSavedRuns(app: App, element: HTMLElement) {
  const runs = app.runs.saved.filter((run) => !isUnderMore(app, run));
  const items = itemsFor(app, runs);
  redraw(element, [runs.map(({ n }) => n), items, narrow.matches], () => {
    const [newest] = items;
    if (!newest) return [];
    const button = { type: "button", class: "quiet", key: "runs" };
    const isNamed = newest.label.length <= NAME_MAX[narrow.matches ? "narrow" : "wide"];
    const hasName = isNamed && !hasOnlyCommonName(app, runs.at(-1), newest.label);
    const label = hasName ? t("Back to {run}", { run: newest.label }) : t("Back to previous run");
    if (items.length === 1) return [h("button", { ...button, title: isNamed ? null : newest.label, onclick: newest.run }, label)];
    const open = () => openMenu(t("Back to…"), items, element);
    return [h("button", { ...button, "aria-haspopup": "menu", onclick: open }, `${label}…`)];
  });
}

/** All runs without a scenario have the same name, and so have those of one playground. `shown` may add details to it. */
function hasOnlyCommonName({ run }: App, saved: Run | undefined, shown: string) {
  if (!saved?.isUnchanged || shown.length !== saved.name.length) return false;
  if (saved.kind === "playground") return run.kind.name === "playground" && saved.scenario.system === run.scenario?.system;
  return saved.kind === "custom";
}

/** A run's name, with as much as it takes to tell it from the open run's scenario and from other saved runs. */
function labelOf(app: App, run: Run) {
  const { title } = run.scenario;
  let alike = app.runs.saved.filter((other) => other !== run && other.name === run.name && other.scenario.title === title);
  const details = title !== run.name && title !== app.run.scenario?.title ? [title] : [];
  const traits = [
    ({ kept }: Run) => t("seed {seed}", { seed: kept.seed }),
    ({ actions }: Run) => actions,
    ({ n }: Run) => `${n}`,
  ];
  for (const trait of traits) {
    const same = alike.filter((other) => trait(other) === trait(run));
    if (same.length < alike.length) details.push(trait(run));
    alike = same;
  }
  return details.length > 0 ? `${run.name} (${details.join(", ")})` : run.name;
}
