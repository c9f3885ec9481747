/** The answer to the question about a typed starting point, and its sentence in the caption. */

import { t } from "../../base/language.ts";
import type { Lab } from "../../netsplit.js";
import type { Parts } from "../app.ts";

type App = Parts<"run" | "caption" | "actions" | "look">;

/** The runs whose form has a text with an error, so that their answer belongs to an earlier text. */
const outdated = new WeakSet<Lab>();

export function markOutdated(app: App, isOutdated: boolean) {
  const { lab } = app;
  if (!lab || outdated.has(lab) === isOutdated) return;
  if (isOutdated) outdated.add(lab);
  else outdated.delete(lab);
  app.changed("look");
}

/** The answer for the selection; null without a starting point, or once the run has left it behind. */
export function givenAnswer({ lab, run, look }: App) {
  const answer = lab && run.given && !run.failure ? lab.givenAnswer(look.selection) : null;
  if (!lab || !answer || !outdated.has(lab)) return answer;
  const reason = t("The picture still shows the previous question.");
  return { ...answer, headline: t("Your text has an error"), reason, caption: reason };
}

/** Tells the answer whenever the run comes to its question, and whenever the reader selects something else. */
export function followGiven(app: App) {
  let told = "";
  let selection: string | null = null;
  app.on(["open", "look", "moment", "caption"], () => {
    const { run, look, caption } = app;
    if (!run.given || run.busy || run.failure) return;
    const isAsked = look.selection !== selection || isAtQuestion(app);
    selection = look.selection;
    const sentence = isAsked && !run.playing ? sentenceOf(app) : "";
    const key = `${run.n} ${sentence}`;
    // A link that arrives tells its last event, or nothing while the answers are hidden.
    const isReplaced = caption.current.event !== null || caption.current.text === "";
    if (sentence && (key !== told || isReplaced)) caption.say(sentence);
    told = key;
  });
}

/** A lesson's caption and the warning about a link that replays differently come first. */
function isAtQuestion({ run, actions }: App) {
  const lab = run.need();
  const { at_us } = lab.cursor();
  if (at_us !== run.given?.start_us) return false;
  const hasOwnCaption = !run.hidesAnswers && Boolean(lab.story()?.caption);
  return actions.doneUntil(at_us).length === 0 && !hasOwnCaption && !run.provenance?.text;
}

/** Only a playground has a card for the rest of the answer. */
function sentenceOf(app: App) {
  const answer = givenAnswer(app);
  if (!answer) return "";
  if (app.run.playground) return answer.caption;
  const headline = answer.headline.endsWith("?") ? answer.headline : `${answer.headline}.`;
  return `${headline} ${answer.reason} ${answer.caption}`.trim();
}
