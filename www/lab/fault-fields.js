// @ts-check
/**
 * Fields and buttons that the groups of faults are made of.
 *
 * @typedef {import("./app.js").App} App
 * @typedef {import("../netsplit.js").Action} Action
 * @typedef {import("../netsplit.js").NodeRow} NodeRow
 * @typedef {{ content: (Node | string)[], draw?: () => void }} Group   draw: shows what is the case now
 */
import { h, redraw, setText } from "./dom.js";
import { t } from "./language.js";
import { field } from "./fields.js";
import { actOnAll } from "./several.js";

/** Parts per million in one per cent. */
export const PPM = 10_000;

/**
 * @param {App} app @param {string} label
 * @param {() => Action | Action[] | string} todo what to do, several things as one; or, as a sentence, why there is nothing to do
 */
export function button(app, label, todo) {
  const run = () => {
    const what = asked(todo);
    if (what === null) return;
    if (Array.isArray(what)) return what.length === 1 && what[0] ? app.act(what[0]) : actOnAll(app, what);
    if (typeof what === "string" && what !== "reset-channels") app.say(what);
    else app.act(/** @type {Action} */ (what));
  };
  return h("button", { type: "button", key: label, onclick: run }, label);
}

/** @template T @param {() => T} todo @returns {T | null} null if a field has said why not */
function asked(todo) {
  try {
    return todo();
  } catch (error) {
    if (error instanceof Refused) return null;
    throw error;
  }
}

/** @param {...HTMLElement} controls */
export const row = (...controls) => h("div", { class: "row" }, ...controls);

/** @param {...{ label: HTMLElement }} fields */
export const fields = (...fields) => h("div", { class: "fields" }, ...fields.map(({ label }) => label));

/**
 * A choice among all nodes of one kind together, and each by itself.
 *
 * @param {App} app @param {{ label: string, each?: "server" | "node", all?: boolean }} options all: together they are the first choice
 */
export function nodeChoice(app, { label, each = "node", all = false }) {
  const nodes = app.system?.nodes ?? [];
  const servers = nodes.filter((node) => !node.client);
  const clients = nodes.filter((node) => node.client);
  const single = each === "server" ? servers : nodes;
  const control = h(
    "select",
    null,
    all && h("option", { value: "all" }, t("All")),
    servers.length > 1 && h("option", { value: "servers" }, t("All servers")),
    clients.length > 1 && each === "node" && h("option", { value: "clients" }, t("All clients")),
    ...single.map(({ id, name }) => h("option", { value: String(id), selected: !all && id === single[0]?.id }, name)),
  );
  const groups = /** @type {Record<string, typeof nodes>} */ ({ all: nodes, servers, clients });
  return {
    control,
    label: field(label, control),
    /** @returns {number[]} their numbers */
    get ids() {
      return (groups[control.value] ?? nodes.filter(({ id }) => String(id) === control.value)).map(({ id }) => id);
    },
    /** @returns {NodeRow[]} as they are now */
    get rows() {
      return this.ids.map((id) => app.lab?.node(id)).filter((node) => node !== null && node !== undefined);
    },
    get isAll() {
      return control.value === "all";
    },
  };
}

/**
 * A select whose options come and go. It does not update while the user is choosing.
 *
 * @param {string} label @param {number} most how many of them are offered
 */
export function passing(label, most) {
  const control = h("select");
  return {
    control,
    label: field(label, control),
    /** @param {{ id: string, text: string }[]} things what there is now */
    offer(things) {
      if (document.activeElement === control && things.some(({ id }) => id === control.value)) return;
      const { value } = control;
      redraw(control, things.slice(0, most), () => things.slice(0, most).map(({ id, text }) => h("option", { value: id, selected: id === value }, text)));
      control.disabled = things.length === 0;
    },
  };
}

/** Thrown by a field that has said what is wrong with it: then nothing is done. */
class Refused extends Error {}

/**
 * A field for a number. What cannot be used is not made to fit: the field says what it takes.
 *
 * @param {string} text @param {{ min?: number, max?: number, step?: number | "any" }} range @param {string} [start]
 */
function figure(text, { min = 0, max = 1e9, step = 1 }, start = "") {
  const input = h("input", { type: "number", min, max, step, value: start });
  const label = field(text, input);
  const why = h("strong", { id: `figure${(figures += 1)}` });
  const forgive = () => {
    why.remove();
    for (const name of ["aria-invalid", "aria-label", "aria-describedby"]) input.removeAttribute(name);
  };
  input.addEventListener("input", forgive);
  /** @param {string} [sentence] @returns {never} */
  const refuse = (sentence = t("Enter a number from {min} to {max}.", { min, max })) => {
    setText(why, sentence);
    label.append(why);
    input.setAttribute("aria-invalid", "true");
    // The label holds the sentence now, which is no part of the name.
    input.setAttribute("aria-label", text);
    input.setAttribute("aria-describedby", why.id);
    input.focus();
    throw new Refused(sentence);
  };
  /** Null if nothing is filled in. */
  const read = () => {
    const { badInput, rangeUnderflow, rangeOverflow } = input.validity;
    if (badInput || rangeUnderflow || rangeOverflow) refuse();
    return input.value === "" ? null : input.valueAsNumber;
  };
  return { input, label, forgive, refuse, read };
}
let figures = 0;

/**
 * A field for a number that may be left blank: then nothing changes. It shows what is the case now.
 *
 * @typedef {{ label: HTMLElement, value: number | null, present: number[], refuse: (why: string) => never }} Blank
 * @param {string} text @param {{ min?: number, max?: number }} [range] @returns {Blank}
 */
export function blank(text, range = {}) {
  const { input, label, forgive, refuse, read } = figure(text, { ...range, step: "any" });
  /** @type {number[]} */
  let now = [];
  return {
    label,
    refuse,
    get value() {
      return read();
    },
    set value(value) {
      input.value = value === null ? "" : String(value);
      forgive();
    },
    get present() {
      return now;
    },
    set present(values) {
      now = values;
      input.placeholder = values.length > 1 ? t("mixed") : String(values[0] ?? "");
    },
  };
}

/** @param {string} name @param {number | null} value @param {number} unit @returns {Record<string, number>} nothing for a blank */
export const part = (name, value, unit) => (value === null ? {} : { [name]: Math.round(value * unit) });

/** A field for a number that is needed. @param {string} text @param {number} start @param {{ min?: number, max?: number, step?: number }} [range] */
export function number(text, start, range = {}) {
  const { label, refuse, read } = figure(text, range, String(start));
  return {
    label,
    refuse,
    get value() {
      return read() ?? refuse();
    },
  };
}

/** Two fields that are a range say so if it ends before it begins. @param {{ value: number | null }} from @param {{ value: number | null, refuse: (why: string) => never }} to */
export function checkRange(from, to) {
  const [least, most] = [from.value, to.value];
  if (least !== null && most !== null && most < least) to.refuse(t("The maximum must be at least {least}.", { least }));
}
