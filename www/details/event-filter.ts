/**
 * The event list's filter (nodes, event types) and search text. The URL holds them as one string:
 * `node:0,2 kind:faults,elections becomes leader`.
 */

import type { App } from "../app/app.ts";
import type { EventRow } from "../netsplit.js";
import { t } from "../ui/language.ts";

/** No nodes: all of them; no kinds: all of them. */
export type Filter = { nodes: number[]; kinds: string[]; sought: string };

/** What is done to the world, not by it. */
const FAULTS = new Set(["acted", "crashed", "paused", "resumed", "missed", "write-failed"]);

/**
 * Kinds of events, in the order in which they are offered. An event may be of several: a vote that arrives is a message, and
 * part of an election.
 */
export const KINDS: { id: string; name: () => string; has: (row: EventRow, clients: Set<number>) => boolean }[] = [
  // What starts later than the run was down before.
  {
    id: "faults",
    name: () => t("Faults and your actions"),
    has: ({ kind, at_us }) => FAULTS.has(kind) || (kind === "started" && at_us > 0),
  },
  { id: "elections", name: () => t("Elections"), has: ({ elects }) => elects },
  {
    id: "operations",
    name: () => t("Client activity"),
    has: ({ kind, node }, clients) => kind === "invoked" || (node !== null && clients.has(node)),
  },
  { id: "messages", name: () => t("Messages"), has: ({ kind }) => kind === "delivered" || kind === "lost" },
  { id: "timers", name: () => t("Timers"), has: ({ kind }) => kind === "timer-fired" },
  { id: "disk", name: () => t("Disk"), has: ({ kind }) => kind === "persisted" || kind === "write-failed" },
];

export function parseFilter(text: string): Filter {
  const [, nodes, kinds, sought = ""] = /^(?:node:([\d,]+)(?: |$))?(?:kind:([a-z,]+)(?: |$))?(.*)$/s.exec(text) ?? [];
  return {
    nodes: nodes?.split(",").filter(Boolean).map(Number) ?? [],
    kinds: kinds?.split(",").filter((id) => KINDS.some((kind) => kind.id === id)) ?? [],
    sought: sought.trim(),
  };
}

export const formatFilter = ({ nodes, kinds, sought }: Filter) =>
  [nodes.length && `node:${nodes}`, kinds.length && `kind:${kinds}`, sought].filter(Boolean).join(" ");

/** Shows what happens to these nodes and to no others. */
export function onlyEventsOf(app: App, nodes: number[]) {
  app.look.filter = formatFilter({ nodes, kinds: [], sought: "" });
  app.look.openPanel("events");
  // The list may have been open.
  app.changed("look");
}

/**
 * Whether an event is of one of these nodes. One that is lost on its way is of both ends; what is done to the network concerns
 * every node.
 */
export function isOf({ node, item }: EventRow, nodes: Set<number>) {
  if (node !== null) return nodes.has(node);
  const ends = /^n(\d+)>n(\d+)/.exec(item ?? "");
  return !ends || nodes.has(Number(ends[1])) || nodes.has(Number(ends[2]));
}
