/**
 * Several nodes in Inspect: what is the same for all of them, and where they differ. Compared is what each of them has: a
 * server and a client have little in common.
 */

import type { App } from "../app/app.ts";
import type { NodeRow } from "../netsplit.js";
import { namesOf } from "../stage/several.ts";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";

/** Each value with the nodes that have it. */
type Compared = { label: string; values: Map<string, number[]> };

/** @param nodes two or more */
export function compareNodes(nodes: NodeRow[]): Compared[] {
  const all = nodes.map((node) => ({ id: node.id, fields: fieldsOf(node) }));
  const [first, ...others] = all;
  return [...(first?.fields ?? [])].flatMap(([key, { label }]) => {
    if (others.some(({ fields }) => !fields.has(key))) return [];
    const values = new Map();
    for (const { id, fields } of all) {
      const value = fields.get(key)?.value;
      values.set(value, [...(values.get(value) ?? []), id]);
    }
    return [{ label, values }];
  });
}

/** By key: two may have the same label. */
const fieldsOf = ({ role, status, fields }: NodeRow): Map<string, { label: string; value: string }> =>
  new Map(
    [
      { key: "role", label: t("role"), value: role.name },
      { key: "status", label: t("state"), value: statuses()[status] },
      ...fields,
    ].map((field) => [field.key, field]),
  );

const statuses: () => Record<NodeRow["status"], string> = () => ({
  running: t("running"),
  crashed: t("crashed"),
  paused: t("paused"),
  halted: t("halted"),
  "not-started": t("not started"),
});

export function drawCompared(app: App, compared: Compared[]) {
  const same = compared.filter(({ values }) => values.size === 1);
  const different = compared.filter(({ values }) => values.size > 1);
  const who = (nodes: number[]) => namesOf(app, nodes) || t("{n} {n|node|nodes}", { n: nodes.length });
  return [
    different.length > 0 && h("h4", null, t("Where they differ")),
    different.length > 0 &&
      h(
        "dl",
        { class: "fields-list" },
        different.flatMap(({ label, values }) => [
          h("dt", null, label),
          h(
            "dd",
            null,
            [...values].map(([value, nodes]) => h("div", null, value, " ", h("small", null, who(nodes)))),
          ),
        ]),
      ),
    same.length > 0 && h("h4", null, t("What they share")),
    same.length > 0 &&
      h(
        "dl",
        { class: "fields-list" },
        same.flatMap(({ label, values }) => [h("dt", null, label), h("dd", null, ...values.keys())]),
      ),
  ];
}
