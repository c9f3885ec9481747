/** The answer to the question about a typed starting point, and its sentence in the caption. */

import type { App } from "../app.ts";

/** The answer for the selection; null without a starting point, or once the run has left it behind. */
export function givenAnswer({ lab, run, look }: App) {
  return lab && run.given && !run.failure ? lab.givenAnswer(look.selection) : null;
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
