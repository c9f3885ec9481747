/**
 * The event list's filter (nodes, event types) and search text. The URL holds them as one string:
 * `node:0,2 kind:faults,elections becomes leader`.
 */

import { t } from "../../base/language.ts";
import type { EventRow } from "../../netsplit.js";
import type { Parts } from "../app.ts";

type App = Parts<"look">;

/** An empty list matches everything. */
export type Filter = { nodes: number[]; kinds: string[]; sought: string };

/** Injected events, as opposed to the system's own. */
const FAULTS = new Set(["acted", "crashed", "paused", "resumed", "missed", "write-failed"]);

/** Event kinds in display order. They overlap: a delivered vote is both a message and part of an election. */
export const KINDS: { id: string; name: () => string; has: (row: EventRow, clients: Set<number>) => boolean }[] = [
  // A node that starts after time 0 is restarting.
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

/** Filters the event list to these nodes. */
export function onlyEventsOf(app: App, nodes: number[]) {
  app.look.filter = formatFilter({ nodes, kinds: [], sought: "" });
  app.look.openPanel("events");
  // The list may have been open.
  app.changed("look");
}

/** Whether an event involves one of these nodes. A lost message involves both ends, and a network fault involves all nodes. */
export function isOf({ node, item }: EventRow, nodes: Set<number>) {
  if (node !== null) return nodes.has(node);
  const ends = /^n(\d+)>n(\d+)/.exec(item ?? "");
  return !ends || nodes.has(Number(ends[1])) || nodes.has(Number(ends[2]));
}
