/** Delivery by hand: all links hold their messages, and the Messages tab lists them. */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import type { Link } from "../../netsplit.js";

type App = Parts<"run" | "caption" | "time" | "actions" | "look">;

function holdAll(app: App) {
  const ids = app.run.system?.nodes.map(({ id }) => id) ?? [];
  return { hold: ids.flatMap((from) => ids.filter((to) => to !== from).map((to): Link => [from, to])) };
}

export function toggleByHand(app: App) {
  if (app.run.need().byHand()) {
    if (app.actions.act({ release: [] })) app.caption.say(t("Messages arrive by themselves again when you play the run."));
    if (app.look.tab === "messages") app.look.openPanel(null);
    if (app.look.lastTab === "messages") app.look.lastTab = "events";
    return;
  }
  app.time.pause();
  if (!app.actions.act(holdAll(app))) return;
  app.caption.say(t("From now on, a message arrives only when you deliver it."));
  app.look.openPanel("messages");
}

/** Heals all links. That would also end delivery by hand, so the links are held again. */
export function heal(app: App) {
  if (!app.run.need().byHand()) app.actions.act({ heal: [] });
  else if (app.actions.actAll([{ heal: [] }, holdAll(app)]))
    app.caption.say(t("You heal the partition. Messages still wait for you."));
}
