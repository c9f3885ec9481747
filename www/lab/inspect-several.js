// @ts-check
/**
 * Several nodes in Inspect: what is the same for all of them, and where they differ. Compared is what each of them has: a server
 * and a client have little in common.
 *
 * @typedef {import("../netsplit.js").NodeRow} NodeRow
 * @typedef {{ label: string, values: Map<string, number[]> }} Compared   each value with the nodes that have it
 */
import { h } from "./dom.js";
import { t } from "./language.js";
import { namesOf } from "./several.js";

/** @param {NodeRow[]} nodes two or more @returns {Compared[]} */
export function compareNodes(nodes) {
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

/** By key: two may have the same label. @param {NodeRow} node @returns {Map<string, { label: string, value: string }>} */
const fieldsOf = ({ role, status, fields }) =>
  new Map([{ key: "role", label: t("role"), value: role.name }, { key: "status", label: t("state"), value: statuses()[status] }, ...fields].map((field) => [field.key, field]));

/** @type {() => Record<NodeRow["status"], string>} */
const statuses = () => ({ running: t("running"), crashed: t("crashed"), paused: t("paused"), halted: t("halted"), "not-started": t("not started") });

/** @param {import("./app.js").App} app @param {Compared[]} compared */
export function drawCompared(app, compared) {
  const same = compared.filter(({ values }) => values.size === 1);
  const different = compared.filter(({ values }) => values.size > 1);
  /** @param {number[]} nodes */
  const who = (nodes) => namesOf(app, nodes) || t("{n} {n|node|nodes}", { n: nodes.length });
  return [
    different.length > 0 && h("h4", null, t("Where they differ")),
    different.length > 0 &&
      h("dl", { class: "fields-list" }, different.flatMap(({ label, values }) => [h("dt", null, label), h("dd", null, [...values].map(([value, nodes]) => h("div", null, value, " ", h("small", null, who(nodes)))))])),
    same.length > 0 && h("h4", null, t("What they share")),
    same.length > 0 && h("dl", { class: "fields-list" }, same.flatMap(({ label, values }) => [h("dt", null, label), h("dd", null, ...values.keys())])),
  ];
}
