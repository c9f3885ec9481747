/** The items of a lesson's list of steps. */

import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { NextMove, StepMark } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { type Offered, offerRow } from "./experiment.ts";

/** The state of the main button. `held` is `act` after Play has stopped for it, and `stop` is `play` while it plays. */
export type Move = NextMove | "held" | "stop";

export function stepItems(texts: string[], marks: StepMark[], move: Move, experiment: Offered | null, press: () => void) {
  // The goal may be reached some time after the last step.
  const isWatching = texts.length > 0 && marks.length === texts.length && move !== "end";
  return [...texts, ...(isWatching ? [t("Watch how it ends")] : [])].map(unbroken).map((text, n) => {
    const mark = marks[n];
    if (mark) return pastStep(text, mark);
    if (n > marks.length) return h("li", null, h("span", null, text));
    const item = openStep(text, move, experiment, press);
    if (texts.length > 1 && n < texts.length) item.dataset.count = t("{n} of {all}", { n: n + 1, all: texts.length });
    return item;
  });
}

function pastStep(text: string, mark: StepMark) {
  if (mark === "done")
    return h("li", { class: "done" }, icon("tick"), h("span", null, text), h("span", { class: "hidden" }, " ", t("Done.")));
  const why = {
    different: t("This happened in another way, or at another moment."),
    impossible: t("This was not possible in your run."),
    missed: t("The expected result did not come."),
  }[mark];
  return h("li", { class: "done missed" }, icon("close"), h("span", null, text, h("br"), h("em", null, why)));
}

function openStep(text: string, move: Move, experiment: Offered | null, press: () => void) {
  const isStuck = move === "stuck";
  const offers = [...(experiment?.offers ?? [])];
  const stuck = (isStuck && offers.shift()?.label) || t("Start over");
  const labels: Partial<Record<Move, string>> = { play: t("Play to the next step"), stop: t("Stop"), stuck };
  const [label, note] = [labels[move], noteOn(move)];
  const button = h(
    "button",
    {
      type: "button",
      class: move !== "stop" && "primary",
      key: "step",
      title: label ?? (note || null),
      onclick: press,
      "aria-describedby": label && "then",
    },
    label ?? [h("span", null, text), note && h("small", null, " ", note)],
  );
  // A strip has room for one sentence, and the reader's own action explains more than the note.
  const reason = isStuck && experiment ? unbroken(experiment.text) : note;
  const about = label && h("p", { id: "then" }, h("span", null, text), reason && h("em", null, reason));
  const told =
    experiment &&
    h(
      "div",
      { class: "experiment" },
      isStuck ? h("p", null, unbroken(`${experiment.measured} ${note}`)) : h("b", null, unbroken(experiment.text)),
      !isStuck && offerRow(offers),
    );
  return h(
    "li",
    { "aria-current": "step", class: isStuck && "stuck", "data-move": move },
    h("div", null, about, isStuck ? [told, button, offerRow(offers)] : [button, told]),
  );
}

/** What the reader should know before pressing the main button. */
export function noteOn(move: Move) {
  if (move === "held") return t("Time waits here. Press Play to go on anyway.");
  if (move === "back") return t("Rewinds to when this step was due.");
  return move === "stuck" ? t("This step did not happen as the scenario expects.") : "";
}
