/** Editing a partition: the side of each node, and the resulting cut. */

import type { Parts } from "../../app/app.ts";
import type { CutKind, CutMode } from "../../app/run/look.ts";
import { t } from "../../base/language.ts";
import type { Cut } from "../../netsplit.js";
import { viewParts } from "../on-demand.ts";
import { cutGroups } from "./cut-groups.ts";

type Point = { x: number; y: number };
/** Where a node stands: at a point, or along a lane that has either a width or a height. */
export type Place = { node: number; width: number; height: number } & Point;
type App = Parts<"run" | "time" | "actions" | "look">;

/** The id of the shape between the sides of a partition. A press on it heals the partition. */
export const RIFT = "rift";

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

/** Opens the editor and pauses the run. The servers begin split in two halves, and the clients with the larger one. */
export function startCut(app: App) {
  app.time.pause();
  void viewParts.use(() => preset(app, "islands"));
}

/** Assigns the default sides for this partition shape. */
export function preset(app: App, kind: CutKind) {
  const nodes = app.run.system?.nodes ?? [];
  const servers = nodes.filter((node) => !node.client).map((node) => node.id);
  const chosen = app.look.selectedNode !== null && servers.includes(app.look.selectedNode) ? app.look.selectedNode : servers[0];
  // A group with one switch stays together.
  const folded = cutGroups(app).flatMap((group) => (group.isFolded ? group.nodes : []));
  const single = servers.filter((id) => !folded.includes(id));
  const half = single.slice(0, Math.max(1, single.length / 2));
  const others = servers.filter((id) => id !== chosen);
  const side = (id: number): number => {
    // An isolation lists no sides, so the picture will begin with that of the first node.
    if (kind === "isolate") return (id === chosen) === (chosen === nodes[0]?.id) ? A : B;
    if (kind === "one-way") return id === chosen ? A : B;
    if (kind === "bridge")
      return id === chosen ? BRIDGE : others.indexOf(id) >= 0 && others.indexOf(id) < others.length / 2 ? A : B;
    return half.includes(id) ? A : B;
  };
  app.look.setCut({ kind, sides: new Map(nodes.map(({ id }) => [id, side(id)])) });
}

/** Moves nodes together to the other side. A bridge stays, and an isolation becomes a plain two-sided partition. */
export function switchSide(app: App, nodes: number[]) {
  const { cut } = app.look;
  if (!cut || cut.kind === "ring") return;
  const sides = new Map(cut.sides);
  const moving = nodes.filter((node) => sides.get(node) !== BRIDGE);
  const target = moving.every((node) => sides.get(node) === A) ? B : A;
  for (const node of moving) sides.set(node, target);
  app.look.setCut({ kind: cut.kind === "isolate" ? "islands" : cut.kind, sides });
}

/**
 * The partition whose sides are the nodes left and right of a line; null if all nodes are on one side, or if the line crosses lanes.
 * @param nodes all nodes. Those without a place join the larger side.
 */
export function cutAlong(places: Place[], nodes: number[], a: Point, b: Point): CutMode | null {
  const isFlat = Math.abs(b.x - a.x) > Math.abs(b.y - a.y);
  if (places.some(({ width, height }) => (isFlat ? height > width : width > height))) return null;
  const centres = places.map((place) => nearest(place, { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }));
  // Side A is the left or the upper one, whichever way the line was drawn.
  const isLevel = Math.abs(b.x - a.x) > 2 * Math.abs(b.y - a.y);
  const way = (isLevel ? b.x > a.x : b.y < a.y) ? -1 : 1;
  const side = (p: Point) => (way * turn(a, b, p) > 0 ? A : B);
  const first = centres.filter((centre) => side(centre) === A);
  const second = centres.filter((centre) => side(centre) === B);
  // The line goes on beyond its ends, but the drawn part must pass between two nodes.
  const passesBetween = (p: Point, q: Point) => turn(p, q, a) * turn(p, q, b) <= 0;
  if (!first.some((p) => second.some((q) => passesBetween(p, q)))) return null;
  const sides = new Map<number, number>(nodes.map((node) => [node, first.length > second.length ? A : B]));
  for (const centre of centres) sides.set(centre.node, side(centre));
  return { kind: "islands", sides };
}

/** The point of a place that is nearest to another point. */
function nearest({ node, x, y, width, height }: Place, to: Point) {
  return { node, x: Math.min(Math.max(to.x, x), x + width), y: Math.min(Math.max(to.y, y), y + height) };
}

/** Positive if `p` lies to the right of the way from `a` to `b`, and negative to its left. */
function turn(a: Point, b: Point, p: Point) {
  return (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x);
}

export function nodesOn({ sides }: CutMode, side: number) {
  return [...sides].filter(([, each]) => each === side).map(([node]) => node);
}

/** Gives the network this partition, in place of any earlier one. */
export function applyCut(app: App, cut: CutMode) {
  const servers = (app.run.system?.nodes ?? []).filter(({ client }) => !client).map(({ id }) => id);
  app.actions.press({ partition: planCut(cut, servers) });
}

/** The partition as a plan writes it. */
function planCut(cut: CutMode, servers: number[]): Cut {
  const [a, b] = [nodesOn(cut, A), nodesOn(cut, B)];
  switch (cut.kind) {
    case "isolate":
      return { isolate: (a.length === 1 ? a[0] : b[0]) ?? 0 };
    case "bridge":
      return { bridge: { bridge: nodesOn(cut, BRIDGE)[0] ?? 0, left: a, right: b } };
    case "ring":
      return { ring: servers };
    case "one-way":
      return { "one-way": { from: a, to: b } };
    case "islands":
      return { islands: [a, b] };
  }
}
