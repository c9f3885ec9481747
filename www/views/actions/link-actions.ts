/** The state and actions of a link between two nodes, in both directions. */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import type { Link } from "../../netsplit.js";
import { type Item, isOffered } from "../../ui/menu.ts";
import { actionItem } from "./action-item.ts";

type App = Parts<"run" | "actions">;

/** Parses an id such as `link:0:1`. */
export function linkOf(id: string | null): Link | null {
  const [, from, to] = /^link:(\d+):(\d+)$/.exec(id ?? "") ?? [];
  return from === undefined ? null : [Number(from), Number(to)];
}

const directions = (app: App, [a, b]: Link) =>
  app.lab?.links().filter(({ from, to }) => (from === a && to === b) || (from === b && to === a)) ?? [];

const nameOf = (app: App, id: number) => app.run.system?.nodes.find((node) => node.id === id)?.name ?? String(id);

/** Describes a link's ends and faults. */
export function toldLink(app: App, link: Link): { name: string; spoken: string[] } {
  const [a, b] = link.map((id) => nameOf(app, id));
  const spoken = directions(app, link).map((row) => row.spoken);
  return { name: t("{a} and {b}", { a: a ?? "", b: b ?? "" }), spoken: spoken.length ? spoken : [t("This link is healthy.")] };
}

export function linkActions(app: App, link: Link): Item[] {
  const [a, b] = link;
  const both: Link[] = [
    [a, b],
    [b, a],
  ];
  const rows = directions(app, link);
  const cut = rows.filter((row) => row.cut);
  const clogged = rows.some((row) => row.clogged_until_us !== null);
  const held = rows.some((row) => row.held);
  const way = ([from, to]: Link) => ({ from: nameOf(app, from), to: nameOf(app, to) });
  return [
    ...(cut.length < 2 ? [actionItem(app, t("Cut this link"), { cut: { links: both } }, "bolt")] : []),
    ...(cut.length === 0
      ? both.map((one) => actionItem(app, t("Cut from {from} to {to}", way(one)), { cut: { links: [one] } }))
      : []),
    ...(cut.length > 0 || clogged ? [actionItem(app, t("Heal this link"), { heal: both }, "tick")] : []),
    held ? actionItem(app, t("Release"), { release: both }, "play") : actionItem(app, t("Hold"), { hold: both }, "pause"),
  ].filter(isOffered);
}
