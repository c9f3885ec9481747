/** Compares several nodes in Inspect. Only fields that all of them have are compared. */

import { html } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import type { NodeRow } from "../../netsplit.js";
import { fieldList } from "../../ui/templates.ts";
import { namesOf } from "../../views/actions/several.ts";

type App = Parts<"run" | "actions">;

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
  const line = ([value, nodes]: [string, number[]]) => html`<div>${value} <small>${who(nodes)}</small></div>`;
  const differences = fieldList(different.map(({ label, values }) => [label, [...values].map(line)]));
  const shared = fieldList(same.map(({ label, values }) => [label, [...values.keys()]]));
  return html`
    ${different.length > 0 ? html`<h4>${t("Where they differ")}</h4>${differences}` : null}
    ${same.length > 0 ? html`<h4>${t("What they share")}</h4>${shared}` : null}`;
}
