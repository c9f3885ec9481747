/** Editing a partition: the side of each node, and the resulting action. */

import type { App } from "../app/app.ts";
import type { CutKind, CutMode } from "../app/look.ts";
import type { Action } from "../netsplit.js";
import { t } from "../ui/language.ts";

/** Indexed by side. A bridge node belongs to neither A nor B. */
export const sideNames = () => [t("side A"), t("side B"), t("bridge")];
/** One line that explains each partition shape. */
export const shapeHints: () => Record<CutKind, string> = () => ({
  islands: t("No messages cross sides."),
  isolate: t("One node loses all links."),
  bridge: t("Only the bridge reaches both sides."),
  ring: t("Each server reaches only its two neighbors."),
  "one-way": t("Messages are lost in one direction only."),
});
const [A, B, BRIDGE] = [0, 1, 2];

/** Starts with the servers split in two halves and the clients with the larger one. */
export function startCut(app: App) {
  preset(app, "islands");
}

/** Assigns the default sides for this partition shape. */
export function preset(app: App, kind: CutKind) {
  const nodes = app.run.system?.nodes ?? [];
  const servers = nodes.filter((node) => !node.client).map((node) => node.id);
  const chosen = app.look.selectedNode !== null && servers.includes(app.look.selectedNode) ? app.look.selectedNode : servers[0];
  const half = Math.floor(servers.length / 2);
  const others = servers.filter((id) => id !== chosen);
  const side = (id: number): number => {
    if (kind === "isolate") return id === chosen ? A : B;
    if (kind === "one-way") return id === chosen ? A : B;
    if (kind === "bridge")
      return id === chosen ? BRIDGE : others.indexOf(id) >= 0 && others.indexOf(id) < others.length / 2 ? A : B;
    return servers.indexOf(id) >= 0 && servers.indexOf(id) < half ? A : B;
  };
  app.look.setCut({ kind, sides: new Map(nodes.map(({ id }) => [id, side(id)])) });
}

/** Moves it to the next side; an isolation becomes a plain two-sided partition. */
export function switchSide(app: App, node: number) {
  const { cut } = app.look;
  if (!cut || cut.kind === "ring") return;
  const sides = new Map(cut.sides);
  const side = sides.get(node);
  if (cut.kind === "bridge") {
    if (side === BRIDGE) return;
    sides.set(node, side === A ? B : A);
  } else {
    sides.set(node, side === A ? B : A);
  }
  app.look.setCut({ kind: cut.kind === "isolate" ? "islands" : cut.kind, sides });
}

/**
 * Starts a partition whose sides are the nodes left and right of a line.
 * @returns false if all nodes are on one side
 */
export function cutAlong(
  app: App,
  centres: { node: number; x: number; y: number }[],
  a: { x: number; y: number },
  b: { x: number; y: number },
): boolean {
  const side = (p: { x: number; y: number }) => ((b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x) > 0 ? A : B);
  const sides = new Map(centres.map((centre) => [centre.node, side(centre)]));
  if (new Set(sides.values()).size < 2) return false;
  app.look.setCut({ kind: "islands", sides });
  return true;
}

export function nodesOn({ sides }: CutMode, side: number) {
  return [...sides].filter(([, each]) => each === side).map(([node]) => node);
}

/** The partition as a plan action. */
export function cutAction(cut: CutMode, servers: number[]): Action {
  const [a, b] = [nodesOn(cut, A), nodesOn(cut, B)];
  switch (cut.kind) {
    case "isolate":
      return { cut: { isolate: a[0] ?? 0 } };
    case "bridge":
      return { cut: { bridge: { bridge: nodesOn(cut, BRIDGE)[0] ?? 0, left: a, right: b } } };
    case "ring":
      return { cut: { ring: servers } };
    case "one-way":
      return { cut: { "one-way": { from: a, to: b } } };
    case "islands":
      return { cut: { islands: [a, b] } };
  }
}
