/** Sending a message in a challenge or in a playground: the reader drags from the sender to the receiver, or picks both. */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import type { Action, Operation } from "../../netsplit.js";
import { type Item, openMenu } from "../../ui/menu.ts";
import { actionItem } from "./action-item.ts";

type App = Parts<"run" | "caption" | "time" | "actions" | "look">;

/** The verb for which the system names a sender, if the reader may send it now. */
function sendVerb({ lab, run }: App) {
  const verb = run.system?.verbs.find((verb) => run.term(`request.sender.${verb}`) !== null);
  if (verb === undefined) return undefined;
  const isOffered = run.limits.challenge ? run.limits.offers("request") : run.limits.offers(verb) && run.invitesActions;
  return isOffered && lab?.asks().some((ask) => ask.verb === verb) ? verb : undefined;
}

/** The servers that can be picked. */
export const sendingServers = (app: App) => (sendVerb(app) && app.run.system?.nodes.filter(({ client }) => !client)) || [];

/** What the next pick stands for, such as "Sender". */
export const nextPick = (app: App) =>
  app.run.term(`request.${app.look.viewport.sender === null ? "sender" : "receiver"}.${sendVerb(app)}`);

/**
 * Picks the sender or the receiver. Picking the sender again cancels.
 * @returns false if the node was not picked
 */
export function pickToSend(app: App, node: number | null): boolean {
  const server = sendingServers(app).find(({ id }) => id === node);
  if (!server) return false;
  const { sender } = app.look.viewport;
  if (sender === server.id) return cancelSending(app);
  if (sender === null && !canSend(app, server.id)) return false;
  setSender(app, sender === null ? server.id : null);
  if (sender === null) app.caption.say(t("{node} is the sender. Now choose the receiver.", { node: server.name }));
  else send(app, sender, server.id);
  return true;
}

/** Whether a press on a server in the picture picks it. In a playground, it shows the server's faults unless a receiver is due. */
export const picksOnStage = (app: App) => app.run.limits.challenge !== null || app.look.viewport.sender !== null;

/** In a playground, only a server that runs can send. */
export const canSend = (app: App, node: number) =>
  sendingServers(app).some(({ id }) => id === node) &&
  (app.run.limits.challenge !== null || app.lab?.node(node)?.status === "running");

/** Sends a message, or says that nothing was sent if `receiver` is no other server. */
export function send(app: App, sender: number, receiver: number | null) {
  const verb = sendVerb(app);
  const server = sendingServers(app).find(({ id }) => id === receiver && id !== sender);
  if (!verb || !server) app.caption.say(t("Nothing was sent."));
  else if (app.run.limits.challenge) askToSend(app, { verb, key: server.key, args: [], target: sender }, server.id);
  else app.actions.act(sendAction(verb, sender, server.id));
}

/** The system's own actions need no client, so they also reach a server that is cut off. They count servers from 1. */
const sendAction = (verb: string, sender: number, receiver: number): Action => ({
  system: { verb, node: sender, args: [receiver + 1] },
});

/** Asks for the sender in one menu, and for the receiver in a second one. */
export function openSend(app: App, at: Element) {
  const verb = sendVerb(app);
  if (!verb) return;
  const senders = sendingServers(app).map(({ id, name }) => ({ label: name, run: () => openReceivers(app, verb, id, at) }));
  openMenu(app.run.term(`request.sender.${verb}`) ?? "", senders, at);
}

function openReceivers(app: App, verb: string, sender: number, at: Element) {
  const others = sendingServers(app).filter(({ id }) => id !== sender);
  const receivers = others.map(({ id, name }) => actionItem(app, name, sendAction(verb, sender, id)));
  openMenu(app.run.term(`request.receiver.${verb}`) ?? "", [...receivers, ...localEventItem(app, sender)], at);
}

/** The menu item for an event that involves no other server, in a playground. */
export const localEventItem = (app: App, node: number): Item[] =>
  app.run.limits.challenge === null && sendingServers(app).some(({ id }) => id === node)
    ? [actionItem(app, t("Add a local event"), { system: { verb: "event", node, args: [] } })]
    : [];

/**
 * Forgets the picked sender.
 * @returns false if there was none
 */
export function cancelSending(app: App): boolean {
  if (app.look.viewport.sender === null) return false;
  setSender(app, null);
  app.caption.say(t("Nothing was sent."));
  return true;
}

function setSender(app: App, sender: number | null) {
  app.look.viewport.sender = sender;
  app.look.select(sender === null ? null : `node:${sender}`);
  app.changed("look");
}

/** Has the first client pass the request on to the sender, and plays until the message arrives. */
function askToSend(app: App, operation: Operation & { target: number }, receiver: number) {
  const client = app.run.system?.nodes.find(({ client }) => client);
  if (!client) return;
  const refused = app.actions.request(client.id, operation);
  if (refused) app.caption.say(refused);
  else app.time.playThrough(() => nextHop(app, client.id, operation.target, receiver));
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
