/** The reader's actions that no step asks for: what the story says about them, and its offers to repair or undo them. */

import type { Parts } from "../../app/app.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { time, unbroken } from "../../base/words.ts";
import type { Experiment } from "../../netsplit.js";

type App = Parts<"run" | "time" | "actions">;

export type Offer = { key: "repair" | "rewind"; label: string; take: () => void };
export type Offered = Experiment & { offers: Offer[] };

/** The experiment with the offers that an embed's limits allow. The first one leads on. */
export function currentExperiment(app: App): Offered | null {
  const { lab, run, actions } = app;
  const experiment = lab?.experiment();
  if (!lab || !experiment || run.hidesAnswers) return null;
  const { repair, repair_text, repair_leads_on } = experiment;
  const offers: Offer[] = [];
  if (actions.mayUndo(experiment))
    offers.push({ key: "rewind", label: t("Undo and rewind"), take: () => actions.press({ undo: "experiment" }) });
  if (!repair || !run.limits.allows(repair) || app.time.isAtLimit) return { ...experiment, offers };
  const take = () => {
    const wasStuck = lab.story()?.next === "stuck";
    if (actions.act(repair) && wasStuck) app.time.playOn();
  };
  offers.splice(repair_leads_on ? 0 : 1, 0, { key: "repair", label: repair_text, take });
  return { ...experiment, offers };
}

export const offerButton = ({ key, label, take }: Offer) => h("button", { type: "button", key, onclick: take }, unbroken(label));

export const offerRow = (offers: Offer[]) => offers.length > 0 && h("div", { class: "offers" }, offers.map(offerButton));

/** What has come of actions after the ending, with the cursor's time. */
export const presentOutcome = (app: App, { measured }: Experiment) =>
  t("Now, at {time}: {sentence}", { time: time(app.run.need().cursor().at_us), sentence: measured });

/**
 * Draws the experiment above an ending. Actions after the ending date it, because its texts are about that moment.
 * @param offers those that the ending's main button does not make
 */
export function drawAboveEnding(app: App, place: HTMLElement, experiment: Offered | null, offers: Offer[], end_us: number) {
  const { text, after_ending } = experiment ?? {};
  // The sentence changes during playback, and the buttons must stay.
  redraw(place, [text, after_ending, offers, end_us, app.run.n], () => [
    text && h("div", { class: "experiment" }, h("b", null, unbroken(text)), after_ending && h("p"), offerRow(offers)),
    after_ending && h("p", { class: "dated" }, t("When the lesson ended, at {time}:", { time: unbroken(time(end_us)) })),
  ]);
  const now = place.querySelector(".experiment > p");
  if (now && experiment) setText(now, unbroken(presentOutcome(app, experiment)));
}
