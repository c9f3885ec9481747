/** Link faults, for all messages or for one class or type. */

import type { Parts } from "../../app/app.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { field } from "../../ui/fields.ts";
import { type Blank, blank, button, checkRange, fields, type Group, nodeChoice, number, PPM, part, row } from "./fault-fields.ts";

type App = Parts<"run" | "caption" | "actions">;

const CLASSES = ["request", "reply", "oneway"] as const;
const KIND = "kind:";

export function links(app: App): Group {
  const from = nodeChoice(app, { label: t("From"), all: true });
  const to = nodeChoice(app, { label: t("To"), all: true });
  const kind = messageChoice(app);
  const [loss, duplicate, reorder] = [
    blank(t("Lost (%)"), { max: 100 }),
    blank(t("Duplicated (%)"), { max: 100 }),
    blank(t("Reordered (%)"), { max: 100 }),
  ];
  const [reorderBy, delayMin, delayMax] = [
    blank(t("Reorder window (ms)")),
    blank(t("Min delay (ms)")),
    blank(t("Max delay (ms)")),
  ];
  const all = [loss, duplicate, reorder, reorderBy, delayMin, delayMax];
  const lasts = number(t("Stall for (ms)"), 200, { min: 1 });
  const chosen = () => pairs(from.ids, to.ids);
  const presentOf = present(app);
  const draw = () => {
    const values = presentOf(
      from.ids,
      to.ids,
      CLASSES.findIndex((name) => name === kind.classOf),
    );
    for (const [n, each] of all.entries()) each.present = values[n] ?? [];
  };
  for (const { control } of [from, to, kind]) control.addEventListener("change", draw);
  const change = () => {
    const set = {
      ...delay(delayMin, delayMax),
      ...part("loss_ppm", loss.value, PPM),
      ...part("duplicate_ppm", duplicate.value, PPM),
      ...part("reorder_ppm", reorder.value, PPM),
      ...part("reorder_us_max", reorderBy.value, 1000),
    };
    if (Object.keys(set).length === 0) return t("Fill in at least one field. Blank fields keep their current value.");
    return { channel: { select: { from: from.isAll ? [] : from.ids, to: to.isAll ? [] : to.ids, ...kind.select }, set } };
  };
  return {
    content: [
      fields(from, to),
      kind.label,
      fields(...all),
      row(
        button(app, "channel", t("Change these links"), change),
        button(app, "reset-channels", t("Reset all links"), () => "reset-channels"),
      ),
      row(
        button(app, "hold", t("Hold"), () => ({ hold: chosen() })),
        button(app, "release", t("Release"), () => ({ release: chosen() })),
        button(app, "cut", t("Cut these links"), () => ({ cut: { links: chosen() } })),
        button(app, "heal", t("Heal these links"), () => ({ heal: chosen() })),
      ),
      fields(lasts),
      row(
        button(app, "clog", t("Stall"), () => ({ clog: { links: chosen(), for_us: lasts.value * 1000 } })),
        button(app, "swizzle-clog", t("Stall nodes one by one"), () => swizzle(app, lasts.value * 1000)),
      ),
    ],
    draw,
  };
}

/** A select for all messages, one class or one type. */
function messageChoice(app: App) {
  const kinds = app.run.system?.messages ?? [];
  const control = h(
    "select",
    null,
    h("option", { value: "" }, t("All messages")),
    h("option", { value: "request" }, t("Requests")),
    h("option", { value: "reply" }, t("Replies")),
    h("option", { value: "oneway" }, t("One-way messages")),
    h(
      "optgroup",
      { label: t("By type") },
      kinds.map(({ name, number }) => h("option", { value: `${KIND}${number}` }, name)),
    ),
  );
  const number = () => (control.value.startsWith(KIND) ? Number(control.value.slice(KIND.length)) : null);
  return {
    control,
    label: field(t("Applies to"), control),
    /** The chosen messages' class, or empty for any. */
    get classOf(): string {
      const kind = number();
      return kind === null ? control.value : (kinds.find((each) => each.number === kind)?.class ?? "");
    },
    get select() {
      return { class: CLASSES.find((name) => name === control.value) ?? null, kind: number() };
    },
  };
}

/** Directed links. */
const pairs = (from: number[], to: number[]): [number, number][] =>
  from.flatMap((a) => to.filter((b) => b !== a).map((b) => [a, b] as [number, number]));

/** Stalls the servers one by one, then releases them in reverse order. */
function swizzle(app: App, step_us: number) {
  const nodes = app.run.system?.nodes.filter((node) => !node.client).map((node) => node.id) ?? [];
  return { "swizzle-clog": { nodes, step_us, free_order: nodes.map((_, n) => nodes.length - 1 - n) } };
}

/**
 * The links' distinct current values: loss, duplication and reordering in percent, then reordering time and delays in milliseconds.
 * @returns a lookup whose `kind` is a class index, or -1 for all
 */
function present(app: App): (from: number[], to: number[], kind: number) => number[][] {
  /** Links without faults use the plan's defaults. */
  const channel = app.lab?.plan()?.network.default;
  const base = (name: keyof NonNullable<typeof channel>) => channel?.[name] ?? 0;
  return (from, to, kind) => {
    const [starts, ends] = [new Set(from), new Set(to)];
    const rows = (app.lab?.links() ?? []).filter((row) => starts.has(row.from) && ends.has(row.to));
    // Count the links instead of listing them, because a thousand servers have a million. Exclude self-links.
    const meant = starts.size * ends.size - from.filter((id) => ends.has(id)).length;
    const quiet = rows.length < meant;
    const values: (start: number, of: (row: (typeof rows)[number]) => number[], unit: number) => number[] = (start, of, unit) =>
      [...new Set([...(quiet ? [start] : []), ...rows.flatMap(of)])].map((value) => value / unit);
    return [
      values(base("loss_ppm"), (row) => (kind < 0 ? row.loss_ppm : [row.loss_ppm[kind] ?? 0]), PPM),
      values(base("duplicate_ppm"), (row) => [row.duplicate_ppm], PPM),
      values(base("reorder_ppm"), (row) => [row.reorder_ppm], PPM),
      [],
      values(base("delay_us_min"), (row) => [row.delay_us?.[0] ?? base("delay_us_min")], 1000),
      values(base("delay_us_max"), (row) => [row.delay_us?.[1] ?? base("delay_us_max")], 1000),
    ];
  };
}

/** A blank bound keeps its value, unless the other bound crosses it. */
function delay(from: Blank, to: Blank): { delay_us?: [number, number] } {
  checkRange(from, to);
  const [least, most] = [from.value, to.value];
  if (least === null && most === null) return {};
  const low = least ?? Math.min(most ?? 0, ...from.present);
  const high = Math.max(low, most ?? Math.max(low, ...to.present));
  return { delay_us: [Math.round(low * 1000), Math.round(high * 1000)] };
}
