/** Node and message actions, shared by the small bar, the menus and Inspect. */

import type { Parts } from "../../app/app.ts";
import { onlyEventsOf } from "../../app/run/event-filter.ts";
import { BETRAYALS } from "../../app/run/limits.ts";
import { isPickable } from "../../app/run/look.ts";
import { t } from "../../base/language.ts";
import { duration } from "../../base/words.ts";
import type { Action, MessageRow, NodeRow } from "../../netsplit.js";
import type { IconName } from "../../ui/icons.ts";
import { type Item, isOffered, openBar, openMenu, type Picture } from "../../ui/menu.ts";
import { viewParts } from "../on-demand.ts";
import { actionItem } from "./action-item.ts";
import { commandItems, featuresCommands } from "./commands.ts";
import { RIFT } from "./cutting.ts";
import { switchItems } from "./declared-switches.ts";
import { linkActions, linkOf, toldLink } from "./link-actions.ts";
import { openRequest, requestLabel } from "./request.ts";
import { localEventItem } from "./sending.ts";
import { actOnAll } from "./several.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

type MessageAct = Extract<Action, { message: unknown }>["message"]["act"];

const DELAYS_US = [10_000, 100_000, 1_000_000];

/** @param isBrief whether commands that are not featured share one item, to leave room for the node's state */
export function nodeActions(app: App, node: NodeRow, isBrief = false): Item[] {
  const { id, status } = node;
  const item = (label: string, action: Action, icon?: IconName) => actionItem(app, label, action, icon);
  const up = status === "running" || status === "paused";
  const commands = commandItems(app, id);
  const areFirst = commands.length > 0 && featuresCommands(app);
  const pause = { ...item(t("Pause {node}", { node: node.name }), { pause: id }, "pause"), brief: t("Pause#node") };
  const menu: Item = { label: t("More actions…"), run: (at) => openMenu(node.name, commandItems(app, id), at) };
  const later = isBrief && commands.length > 0 ? [menu] : commands;
  return [
    ...(node.client && up && app.run.limits.offers("request")
      ? [{ label: requestLabel(app), run: () => openRequest(app, id) }]
      : []),
    ...(status === "running" ? localEventItem(app, id) : []),
    ...(areFirst ? commands : []),
    ...(up ? [item(t("Crash"), { crash: id }, "crash")] : []),
    ...(status !== "crashed" && status !== "halted"
      ? []
      : [
          item(t("Restart"), { restart: { node: id, empty: false } }, "undo"),
          item(t("Restart with an empty disk"), { restart: { node: id, empty: true } }),
        ]),
    ...(status === "running" ? [pause] : []),
    ...(status === "paused" ? [{ ...item(t("Resume"), { resume: id }, "play"), run: () => resume(app, id) }] : []),
    ...cutActions(app, id),
    { label: `${t("Make a clock jump")}…`, offered: featuresJump(app), run: () => askForJump(app, id) },
    ...(areFirst ? [] : later),
    ...(node.client ? [] : traitorActions(app, id)),
    ...(status === "running"
      ? node.timers.map((timer) => item(t("Trigger {timer} timeout", { timer: timer.name }), { choose: timer.item }))
      : []),
    { label: t("Only events on {node}", { node: node.name }), run: () => onlyEventsOf(app, [id]) },
    ...(app.look.view === "cluster" ? placeActions(app, [id]) : []),
  ].filter(isOffered);
}

/** Among a few chosen actions, a clock's jump has a button and a menu item. Otherwise it is only in the Faults tab. */
export function featuresJump({ run: { limits } }: App) {
  return !limits.offersAll && limits.offers("clock-jump");
}

export function askForJump(app: App, node?: number) {
  void viewParts.use(({ openJump }) => openJump(app, node));
}

/** The board's switch of a kind for a node. */
function switchOf({ lab }: App, kind: string, node: number) {
  const switches = lab?.faultBoard(node)?.rows.flatMap((row) => row.switches);
  return switches?.find((each) => each.node === node && each.kind === kind);
}

/** Nodes that are cut off reach each other, and an isolated one reaches nobody. A node without that switch can only be isolated. */
function cutActions(app: App, node: number): Item[] {
  const isolation = { cut: { isolate: node } };
  const cutOff = switchOf(app, "cut-off", node);
  const actions = cutOff?.press.actions ?? [];
  if (!cutOff || actions.length === 0 || !app.run.allows(actions)) return [actionItem(app, t("Isolate"), isolation, "bolt")];
  const run = () => void app.actions.press({ switch: "cut-off", node });
  return [
    cutOff.on ? { label: t("Reconnect"), icon: "tick", run } : { label: t("Cut off"), icon: "bolt", run },
    actionItem(app, t("Isolate"), isolation),
  ];
}

function traitorActions(app: App, id: number): Item[] {
  if (!app.lab?.lies() || !app.run.limits.offers(...BETRAYALS)) return [];
  const isTraitor = app.lab.traitors().some(({ node }) => node === id);
  const run = () => void viewParts.use(({ openTraitor }) => openTraitor(app, id));
  return [{ label: isTraitor ? t("Change the traitor…") : t("Make it a traitor…"), run }];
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
  const paused = app.run.traits.hasQuickButtons ? switchOf(app, "paused", node) : undefined;
  if (paused?.on) app.actions.press(paused.press);
  else app.actions.act({ resume: node });
}

/** Actions for several nodes. Each applies to the nodes that support it. */
export function groupActions(app: App, nodes: NodeRow[]): Item[] {
  const ids = nodes.map(({ id }) => id);
  const each = (label: string, statuses: string[], action: (id: number) => Action, icon?: IconName): Item[] => {
    const fit = nodes.filter(({ status }) => statuses.includes(status)).map(({ id }) => action(id));
    if (fit.length === 0 || !app.run.allows(fit)) return [];
    return [{ label: `${label} (${fit.length})`, ...(icon && { icon }), run: () => actOnAll(app, fit) }];
  };
  return [
    ...each(t("Crash"), ["running", "paused"], (id) => ({ crash: id }), "crash"),
    ...each(t("Restart"), ["crashed", "halted"], (id) => ({ restart: { node: id, empty: false } }), "undo"),
    ...each(t("Restart with an empty disk"), ["crashed", "halted"], (id) => ({ restart: { node: id, empty: true } })),
    ...each(t("Pause#node"), ["running"], (id) => ({ pause: id }), "pause"),
    ...each(t("Resume"), ["paused"], (id) => ({ resume: id }), "play"),
    actionItem(app, t("Cut off from the others"), { cut: { islands: [ids] } }, "bolt"),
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
  const item = (label: string, act: MessageAct, icon?: IconName) =>
    actionItem(app, label, { message: { message: message.id, act } }, icon);
  return [
    item(t("Deliver now"), "deliver", "forward"),
    ...(message.lost ? [] : [item(t("Drop"), "drop", "crash")]),
    item(t("Duplicate"), "duplicate", "copy"),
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

/** The name and the actions of a node, a link or a message in flight. Other items have none. */
function actionsOf(app: App, id: string): { title: string; items: Item[] } | null {
  const node = id.startsWith("node:") && app.lab?.node(Number(id.slice("node:".length)));
  const nodes = node && app.look.viewport.chosen.has(node.id) ? severalOf(app) : [];
  if (nodes.length > 0) return { title: t("{n} {n|node|nodes}", { n: nodes.length }), items: groupActions(app, nodes) };
  if (node) return { title: node.name, items: [...switchItems(app, node.id), ...nodeActions(app, node)] };
  const link = linkOf(id);
  if (link) return { title: toldLink(app, link).name, items: linkActions(app, link) };
  const message = app.lab?.messages().find((row) => `message:${row.id}` === id);
  return message ? { title: messageName(app, message), items: messageActions(app, message) } : null;
}

const inspectItem = (app: App): Item => ({ label: t("Inspect"), run: () => app.look.openPanel("inspect") });

/** Opens the menu of all of an item's actions. The only action of a pickable item is to pick it. */
export function openActions(app: App, id: string, at: DOMRect) {
  const actions = actionsOf(app, id);
  const gone = actions ? null : app.lab?.programMessage(id);
  const fate = gone && app.lab?.fate(gone.id);
  const inspect = inspectItem(app);
  if (actions) openMenu(actions.title, [...actions.items, inspect], at);
  else if (gone && fate)
    openMenu(gone.type, [{ label: t("Go to that event"), run: () => void app.time.lookUp(fate.event.n + 1) }, inspect], at);
  else if (id === RIFT) app.actions.press("heal");
  else if (isPickable(id)) app.look.pick(id);
  else app.look.openPanel("inspect");
}

/**
 * Opens the small bar with the main faults of a node, message or link.
 * @returns the bar's first button, or null for any other item
 */
export function openFaults(app: App, id: string, at: DOMRect, picture: Picture) {
  const actions = actionsOf(app, id);
  if (!actions) return null;
  const items = id.startsWith("message:") && app.run.playing ? holdingPlayback(app, actions.items) : actions.items;
  const hasFaults = items.some(({ icon }) => icon);
  const inspect: Item = hasFaults ? inspectItem(app) : { ...inspectItem(app), icon: "menu" };
  return openBar(actions.title, [inspect, ...items], at, picture);
}

/** A message would arrive before the reader has chosen. So playback pauses, and goes on after any of these items. */
function holdingPlayback(app: App, items: Item[]): Item[] {
  app.time.pause();
  return items.map((item) => ({
    ...item,
    run(at) {
      item.run(at);
      if (!document.querySelector("netsplit-menu:popover-open")) app.time.play();
    },
  }));
}

/** The type that a program gave a message, or else its kind. */
export const messageName = (app: App, { id, kind_name }: MessageRow) => app.lab?.programMessage(id)?.type ?? kind_name;
