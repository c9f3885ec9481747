/** The settings that a system offers outside the Settings tab, such as the conflict rule. */

import type { Parts } from "../../app/app.ts";
import { replayWith } from "../../app/run/run-again.ts";
import { withSetting } from "../../app/run/second-run.ts";
import { h, redraw } from "../../base/dom.ts";
import type { FeaturedSetting, RunSummary, Which } from "../../netsplit.js";
import { pairingButton } from "./pairing.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

/** @returns false after reporting an error */
const choose = (app: App, run: Which, { name, label, choices }: FeaturedSetting, value: number) =>
  replayWith(app, withSetting(app.run.need().plan(), run, { name, value }), `${label}: ${choices[value]}`);

/** A run's description and its featured settings. A lesson's own switches take the place of the settings. */
export function aboutRun(app: App, row: RunSummary) {
  const about = h("p", { class: "muted" }, row.about);
  if (app.lab?.lessonParts()?.switches.length) return [about];
  const pairing = !app.run.isPair && (row.featured[0] ?? mayHavePartners(app)) && pairingButton(app);
  return [about, ...row.featured.map((setting) => field(app, row, setting)), pairing];
}

/** A small module does not know the other systems. */
const mayHavePartners = ({ lab, wasm }: App) => lab !== null && (wasm.lacksTools(lab) || lab.partners().length > 0);

function field(app: App, { run, name: title }: RunSummary, setting: FeaturedSetting) {
  const { name, label, value, choices } = setting;
  const onchange = async () => {
    if (!(await choose(app, run, setting, select.selectedIndex))) select.selectedIndex = value;
  };
  const select = h(
    "select",
    { key: `${run}:${name}`, "aria-label": `${title}: ${label}`, onchange },
    choices.map((choice, n) => h("option", { selected: n === value }, choice)),
  );
  return h("label", { class: "featured" }, h("span", { class: "muted" }, label), select);
}

/** Offers every choice as a button, if one run of a pair has had a conflict for the setting to decide. */
export function drawChoices(app: App, element: HTMLElement, replayed: () => void) {
  const runs = (app.run.isPair && app.lab?.summaries()) || [];
  const [first, second] = runs.filter(({ tally }) => tally.some(({ id, value }) => id === "conflicts" && value));
  const row = second ? undefined : first;
  redraw(
    element,
    [row?.run, row?.name, row?.featured],
    () => row?.featured.map((setting) => buttons(app, row, setting, replayed)) ?? [],
  );
}

function buttons(app: App, { run, name }: RunSummary, setting: FeaturedSetting, replayed: () => void) {
  const press = (value: number) => () => void choose(app, run, setting, value).then(replayed);
  return h(
    "fieldset",
    null,
    h("legend", { class: "muted" }, `${name}: ${setting.label}`),
    setting.choices.map((choice, n) =>
      h(
        "button",
        { type: "button", key: `${setting.name}:${n}`, "aria-pressed": String(n === setting.value), onclick: press(n) },
        choice,
      ),
    ),
  );
}
