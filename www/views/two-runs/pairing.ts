/** The buttons that add a second run beside the open one, and remove it. */

import type { Parts } from "../../app/app.ts";
import { replayWith } from "../../app/run/run-again.ts";
import { variantOf, withSetting } from "../../app/run/second-run.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import type { Lab, Plan, SecondRun } from "../../netsplit.js";
import { openMenu } from "../../ui/menu.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

type Offer = { label: string; plan: Plan; said: string };

export function pairingButton(app: App) {
  const onclick = () => void tracked(openPairing(app, button));
  const button = h("button", { type: "button", key: "pairing", class: "pairing", onclick }, t("Side by side…"));
  return button;
}

export function unpairingButton(app: App) {
  const onclick = () => {
    const plan = app.run.need().firstPlan();
    if (plan) void replayWith(app, plan, t("The second run is removed"));
  };
  return h("button", { type: "button", key: "pairing", class: "pairing", onclick }, t("Remove the second run"));
}

async function openPairing(app: App, button: Element) {
  const at = button.getBoundingClientRect();
  // The menu replaces the open results, so it must return the focus to their button.
  button.closest<HTMLElement>(":popover-open")?.hidePopover();
  const lab = app.run.need();
  const full = await app.wasm.withTools(lab);
  if (!full) return;
  const offers = [...otherValues(lab).filter(({ plan }) => opens(app, plan)), ...otherSystems(full.lab)];
  full.release();
  if (lab !== app.lab) return;
  const items = offers.map(({ label, plan, said }) => ({ label, run: () => void replayWith(app, plan, said) }));
  if (items.length > 0) openMenu(t("Run side by side with"), items, at);
  else app.caption.say(t("No other system takes the requests of this run."));
}

/** The other values of the first setting that the run offers beside its name. */
function otherValues(lab: Lab): Offer[] {
  const setting = lab.summaries()[0]?.featured[0];
  if (!setting) return [];
  const plan = lab.plan();
  const offers = setting.choices.map((label, value) => ({
    label,
    plan: withSetting({ ...plan, second: variantOf(plan, "first") }, "second", { name: setting.name, value }),
    said: t("A second run gets the same faults. {setting}: {value}", { setting: setting.label, value: label }),
  }));
  return offers.filter((_, value) => value !== setting.value);
}

const otherSystems = (lab: Lab): Offer[] =>
  lab.partners().map(({ title, second }) => ({
    label: title,
    plan: { ...lab.plan(), second: second as SecondRun },
    said: t("A second run gets the same faults: {run}", { run: title }),
  }));

function opens(app: App, plan: Plan) {
  const tried = app.wasm.instance?.open({ plan });
  if (tried?.ok) tried.value.free();
  return tried?.ok;
}
