/** Sending a message in a challenge: the reader picks the sender, then the receiver. */

import type { App } from "../app/app.ts";
import { t } from "../ui/language.ts";

/** The verb for which the system names a sender, if the reader may send it now. */
function sendVerb({ lab, run }: App) {
  if (!run.limits.challenge || !run.limits.offers("request")) return undefined;
  return lab?.asks().find(({ verb }) => run.term(`request.sender.${verb}`) !== null)?.verb;
}

/** The servers that can be picked. */
export const sendingServers = (app: App) => (sendVerb(app) && app.run.system?.nodes.filter(({ client }) => !client)) || [];

/** What the next pick stands for, such as "Sender". */
export const nextPick = (app: App) =>
  app.run.term(`request.${app.look.sight.sender === null ? "sender" : "receiver"}.${sendVerb(app)}`);

/**
 * Picks the sender or the receiver. Picking the sender again cancels.
 * @returns false if the node cannot be picked
 */
export function pickToSend(app: App, node: number | null): boolean {
  const verb = sendVerb(app);
  const server = sendingServers(app).find(({ id }) => id === node);
  const client = app.run.system?.nodes.find(({ client }) => client);
  if (!verb || !server || !client) return false;
  const { sender } = app.look.sight;
  app.look.sight.sender = sender === null ? server.id : null;
  app.look.select(sender === null ? `node:${server.id}` : null);
  app.changed("look");
  if (sender === null) app.caption.say(t("{node} is the sender. Now choose the receiver.", { node: server.name }));
  else if (sender === server.id) app.caption.say(t("Nothing was sent."));
  else {
    const refused = app.actions.request(client.id, { verb, key: server.key, args: [], target: sender });
    if (refused) app.caption.say(refused);
    else app.time.playThrough(() => nextHop(app, client.id, sender, server.id));
  }
  return true;
}

/** The time of the next event on the way from the client over the sender to the receiver, or Infinity after the arrival. */
function nextHop(app: App, client: number, sender: number, receiver: number) {
  const lab = app.run.need();
  const messages = lab
    .messages()
    .filter(({ from, to }) => from === client || to === client || (from === sender && to === receiver));
  const writes = lab.enabled().filter(({ kind }) => kind === "persisted");
  return Math.min(...[...messages, ...writes].map(({ due_us }) => due_us ?? Infinity));
}
