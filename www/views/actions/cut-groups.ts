/** The groups of nodes that the partition editor offers as a whole. */

import type { Parts } from "../../app/app.ts";
import type { GroupRow } from "../../netsplit.js";

type App = Parts<"run">;

/** A cluster of up to this many nodes has a switch for each. */
const FEW = 12;
/** In a larger cluster, so has a group of up to this many. */
const SMALL_GROUP = 5;

export type CutGroup = GroupRow & {
  /** Whether one switch moves all members. */
  hasSwitch: boolean;
  /** Whether that switch replaces those of the members, until the user asks for them. */
  isFolded: boolean;
};

export function cutGroups(app: App): CutGroup[] {
  const groups = app.lab?.groups() ?? [];
  const isLarge = (app.run.system?.nodes.length ?? 0) > FEW;
  const hasTiers = groups.length > 2;
  return groups.map((group) => {
    // Where there are only servers and clients, a partition is about single servers.
    const arePeers = !hasTiers && group.nodes.includes(0);
    const isFolded = isLarge && !arePeers && group.nodes.length > SMALL_GROUP;
    return { ...group, isFolded, hasSwitch: isFolded || (hasTiers && group.nodes.length > 1) };
  });
}
