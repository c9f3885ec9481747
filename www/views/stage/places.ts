/** Where the nodes stand in a picture, so that a dragged line can part them. */

import type { Target } from "../../netsplit.js";
import type { Place } from "../actions/cutting.ts";
import type { Stage } from "./stage.ts";

type Point = { x: number; y: number };

/** The distance in pixels within which a point is on a lane. */
const LANE_REACH = 12;

const placeOf = ({ id, x, y, width, height }: Target): Place => ({ node: Number(id.split(":")[1]), x, y, width, height });

/** The places that the view declares. It can be cut if there are any. */
export const standsOf = (stage: Stage) => (stage.app.lab?.stands(stage.view, stage.options()) ?? []).map(placeOf);

/** One place for each node in the picture: its stand, or else the middle of its shape. Empty if a line cannot cut the view. */
export function placesOf(stage: Stage): Place[] {
  const stands = standsOf(stage);
  if (stands.length === 0 && stage.view !== "cluster") return [];
  const shapes = (stage.app.lab?.targets(stage.view, stage.options()) ?? []).filter(({ id }) => id.startsWith("node:"));
  const middles = shapes
    .map(placeOf)
    .map(({ node, x, y, width, height }) => ({ node, x: x + width / 2, y: y + height / 2, width: 0, height: 0 }));
  return [...new Map([...middles, ...stands].map((place) => [place.node, place])).values()];
}

/** The places on the map, if a view has its nodes both on a map and on lanes below it. Empty in all other views. */
export function mapPlacesOf(stage: Stage): Place[] {
  const stands = standsOf(stage);
  const points = stands.filter(({ width, height }) => width === 0 && height === 0);
  const hasBoth = stands.some((lane) => lane.width > 0 && points.some(({ node }) => node === lane.node));
  return hasBoth ? points : [];
}

/** The node on whose level lane a point lies. */
export function laneAt(stage: Stage, { y }: Point) {
  return standsOf(stage).find((place) => place.width > 0 && Math.abs(place.y - y) <= LANE_REACH)?.node ?? null;
}
