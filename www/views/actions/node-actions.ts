/** Node and message actions, shared by the menus and Inspect. */

import type { Parts } from "../../app/app.ts";
import { onlyEventsOf } from "../../app/run/event-filter.ts";
import { BETRAYALS } from "../../app/run/limits.ts";
import { isPickable } from "../../app/run/look.ts";
import { t } from "../../base/language.ts";
import { duration } from "../../base/words.ts";
import type { Action, MessageRow, NodeRow } from "../../netsplit.js";
import { type Item, isOffered, openMenu } from "../../ui/menu.ts";
import { actionItem } from "./action-item.ts";
import { featuresJump, openJump } from "./clock-jump.ts";
import { commandItems, featuresCommands } from "./commands.ts";
import { switchItems } from "./declared-switches.ts";
import { openLinkActions } from "./link-actions.ts";
import { openRequest, requestLabel } from "./request.ts";
import { localEventItem } from "./sending.ts";
import { actOnAll } from "./several.ts";
import { openTraitor } from "./traitor.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

const DELAYS_US = [10_000, 100_000, 1_000_000];

/** @param isBrief whether commands that are not featured share one item, to leave room for the node's state */
export function nodeActions(app: App, node: NodeRow, isBrief = false): Item[] {
  const { id, status } = node;
  const item = (label: string, action: Action) => actionItem(app, label, action);
  const up = status === "running" || status === "paused";
  const commands = commandItems(app, id);
  const areFirst = commands.length > 0 && featuresCommands(app);
  const menu: Item = { label: t("More actions…"), run: (at) => openMenu(node.name, commandItems(app, id), at) };
  const later = isBrief && commands.length > 0 ? [menu] : commands;
  return [
    ...(node.client && up && app.run.limits.offers("request")
      ? [{ label: requestLabel(app), run: () => openRequest(app, id) }]
      : []),
    ...(status === "running" ? localEventItem(app, id) : []),
    ...(areFirst ? commands : []),
    ...(up ? [item(t("Crash"), { crash: id })] : []),
    ...(status !== "crashed" && status !== "halted"
      ? []
      : [
          item(t("Restart"), { restart: { node: id, empty: false } }),
          item(t("Restart with an empty disk"), { restart: { node: id, empty: true } }),
        ]),
    ...(status === "running" ? [item(t("Pause {node}", { node: node.name }), { pause: id })] : []),
    ...(status === "paused" ? [{ ...item(t("Resume"), { resume: id }), run: () => resume(app, id) }] : []),
    item(t("Isolate"), { cut: { isolate: id } }),
    { label: `${t("Make a clock jump")}…`, offered: featuresJump(app), run: () => openJump(app, id) },
    ...(areFirst ? [] : later),
    ...(node.client ? [] : traitorActions(app, id)),
    ...(status === "running"
      ? node.timers.map((timer) => item(t("Trigger {timer} timeout", { timer: timer.name }), { choose: timer.item }))
      : []),
    { label: t("Only events on {node}", { node: node.name }), run: () => onlyEventsOf(app, [id]) },
    ...(app.look.view === "cluster" ? placeActions(app, [id]) : []),
  ].filter(isOffered);
}

function traitorActions(app: App, id: number): Item[] {
  if (!app.lab?.lies() || !app.run.limits.offers(...BETRAYALS)) return [];
  const isTraitor = app.lab.traitors().some(({ node }) => node === id);
  return [{ label: isTraitor ? t("Change the traitor…") : t("Make it a traitor…"), run: () => openTraitor(app, id) }];
}

/** Layout actions, which do not affect the run. */
function placeActions(app: App, nodes: number[]): Item[] {
  const { viewport } = app.look;
  const { moved } = viewport;
  const here = nodes.filter((node) => moved.has(node)).length;
  const putBack: (nodes?: number[]) => () => void = (nodes) => () => {
    for (const node of nodes ?? [...moved.keys()]) moved.delete(node);
    app.changed("look");
  };
  const more = () => {
    viewport.chosen = new Set(nodes);
    viewport.choosing = true;
    app.changed("look");
  };
  return [
    ...(viewport.choosing ? [] : [{ label: t("Select more"), run: more }]),
    ...(here ? [{ label: t("Reset position"), run: putBack(nodes) }] : []),
    ...(moved.size > here ? [{ label: t("Reset all positions"), run: putBack() }] : []),
  ];
}

/** In a playground, a node resumes as by its switch, which also lets a write go that the pause has held back. */
function resume(app: App, node: number) {
  const rows = app.run.traits.hasQuickButtons ? app.lab?.faultBoard(node)?.rows : [];
  const paused = rows?.flatMap(({ switches }) => switches).find((own) => own.node === node && own.kind === "paused" && own.on);
  if (paused) app.actions.press(paused.press);
  else app.actions.act({ resume: node });
}

/** Actions for several nodes. Each applies to the nodes that support it. */
export function groupActions(app: App, nodes: NodeRow[]): Item[] {
  const ids = nodes.map(({ id }) => id);
  const each: (label: string, statuses: string[], action: (id: number) => Action) => Item[] = (label, statuses, action) => {
    const fit = nodes.filter(({ status }) => statuses.includes(status)).map(({ id }) => action(id));
    return fit[0] && app.run.allows(fit) ? [{ label: `${label} (${fit.length})`, run: () => actOnAll(app, fit) }] : [];
  };
  return [
    ...each(t("Crash"), ["running", "paused"], (id) => ({ crash: id })),
    ...each(t("Restart"), ["crashed", "halted"], (id) => ({ restart: { node: id, empty: false } })),
    ...each(t("Restart with an empty disk"), ["crashed", "halted"], (id) => ({ restart: { node: id, empty: true } })),
    ...each(t("Pause"), ["running"], (id) => ({ pause: id })),
    ...each(t("Resume"), ["paused"], (id) => ({ resume: id })),
    actionItem(app, t("Cut off from the others"), { cut: { islands: [ids] } }),
    {
      label: t("Isolate each"),
      offered: app.run.limits.offers("cut") && ids.length <= app.run.limits.left,
      run: () =>
        actOnAll(
          app,
          ids.map((id) => ({ cut: { isolate: id } })),
        ),
    },
    { label: t("Only their events"), run: () => onlyEventsOf(app, ids) },
    ...(app.look.view === "cluster" ? placeActions(app, ids) : []),
  ].filter(isOffered);
}

export function messageActions(app: App, message: MessageRow): Item[] {
  const item: (label: string, act: Extract<Action, { message: unknown }>["message"]["act"]) => Item = (label, act) =>
    actionItem(app, label, { message: { message: message.id, act } });
  return [
    item(t("Deliver now"), "deliver"),
    ...(message.lost ? [] : [item(t("Drop"), "drop")]),
    item(t("Duplicate"), "duplicate"),
    ...DELAYS_US.map((us) => item(t("Delay by {time}", { time: duration(us) }), { delay: us })),
    ...(othersThan(app, message).length && app.run.limits.offers("swap")
      ? [{ label: t("Swap with…"), run: () => openSwap(app, message) }]
      : []),
  ].filter(isOffered);
}

/** The other messages in flight. */
const othersThan = (app: App, message: MessageRow): MessageRow[] =>
  app.lab?.messages().filter((other) => other.id !== message.id) ?? [];

function openSwap(app: App, message: MessageRow) {
  const items = othersThan(app, message)
    .slice(0, 12)
    .map((other) => ({
      label: other.spoken,
      run: () => void app.actions.act({ message: { message: message.id, act: { swap: other.id } } }),
    }));
  const at = document.activeElement ?? document.body;
  openMenu(t("Swap arrival times with"), items, at);
}

/** The nodes of a multiple selection, in order. */
export function severalOf({ lab, look: { viewport, selectedNode } }: App): NodeRow[] {
  const { chosen } = viewport;
  if (chosen.size < 2 || selectedNode === null || !chosen.has(selectedNode)) return [];
  return [...chosen].sort((a, b) => a - b).flatMap((id) => lab?.node(id) ?? []);
}

/** Opens an item's action menu. The only action of a pickable item is to pick it. */
export function openActions(app: App, id: string, at: DOMRect) {
  const number = id.startsWith("node:") ? Number(id.slice("node:".length)) : null;
  const node = number === null ? null : app.lab?.node(number);
  const message = app.lab?.messages().find((row) => `message:${row.id}` === id);
  const gone = message ? null : app.lab?.programMessage(id);
  const fate = gone && app.lab?.fate(gone.id);
  const inspect: Item = { label: t("Inspect"), run: () => app.look.openPanel("inspect") };
  const nodes = node && app.look.viewport.chosen.has(node.id) ? severalOf(app) : [];
  if (nodes.length > 0) openMenu(t("{n} {n|node|nodes}", { n: nodes.length }), [...groupActions(app, nodes), inspect], at);
  else if (node) openMenu(node.name, [...switchItems(app, node.id), ...nodeActions(app, node), inspect], at);
  else if (message) openMenu(messageName(app, message), [...messageActions(app, message), inspect], at);
  else if (gone && fate)
    openMenu(gone.type, [{ label: t("Go to that event"), run: () => void app.time.lookUp(fate.event.n + 1) }, inspect], at);
  else if (id.startsWith("link:")) openLinkActions(app, id, at);
  else if (isPickable(id)) app.look.pick(id);
  else app.look.openPanel("inspect");
}

/** The type that a program gave a message, or else its kind. */
export const messageName = (app: App, { id, kind_name }: MessageRow) => app.lab?.programMessage(id)?.type ?? kind_name;
