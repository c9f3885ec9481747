/** Fields and buttons for the Faults tab. */

import type { Parts } from "../../app/app.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { Action, NodeRow } from "../../netsplit.js";
import { field } from "../../ui/fields.ts";
import { actOnAll } from "../../views/actions/several.ts";

type App = Parts<"run" | "caption" | "actions">;

export type Group = {
  content: (Node | string)[];
  /** Refreshes the displayed state. */
  draw?: () => void;
};

export type Blank = { label: HTMLElement; readonly value: number | null; present: number[]; refuse: (why: string) => never };

/** Parts per million in one per cent. */
export const PPM = 10_000;

/**
 * @param name the action's name, by which an embed leaves the button out
 * @param todo returns the actions for one undo step, or a sentence explaining why there are none
 */
export function button(app: App, name: string, label: string, todo: () => Action | Action[] | string) {
  const run = () => {
    const what = asked(todo);
    if (what === null) return;
    if (Array.isArray(what)) return what.length === 1 && what[0] ? app.actions.act(what[0]) : actOnAll(app, what);
    if (typeof what === "string" && what !== "reset-channels") app.caption.say(what);
    else app.actions.act(what as Action);
  };
  return h("button", { type: "button", key: label, hidden: !app.run.limits.offers(name), onclick: run }, label);
}

/** @returns null if a field is invalid */
function asked<T>(todo: () => T): T | null {
  try {
    return todo();
  } catch (error) {
    if (error instanceof Refused) return null;
    throw error;
  }
}

export const row = (...controls: HTMLElement[]) => h("div", { class: "row" }, ...controls);

export const fields = (...fields: { label: HTMLElement }[]) => h("div", { class: "fields" }, ...fields.map(({ label }) => label));

/** A select for one node or all nodes of a kind. With `all`, the group is the default. */
export function nodeChoice(
  app: App,
  { label, each = "node", all = false }: { label: string; each?: "server" | "node"; all?: boolean },
) {
  const nodes = app.run.system?.nodes ?? [];
  const servers = nodes.filter((node) => !node.client);
  const clients = nodes.filter((node) => node.client);
  const single = each === "server" ? servers : nodes;
  const control = h(
    "select",
    null,
    all && h("option", { value: "all" }, t("All")),
    servers.length > 1 && h("option", { value: "servers" }, app.run.term("all-servers") ?? t("All servers")),
    clients.length > 1 && each === "node" && h("option", { value: "clients" }, app.run.term("all-clients") ?? t("All clients")),
    ...single.map(({ id, name }) => h("option", { value: String(id), selected: !all && id === single[0]?.id }, name)),
  );
  const groups = { all: nodes, servers, clients } as Record<string, typeof nodes>;
  return {
    control,
    label: field(label, control),
    get ids(): number[] {
      return (groups[control.value] ?? nodes.filter(({ id }) => String(id) === control.value)).map(({ id }) => id);
    },
    /** The chosen nodes' current state. */
    get rows(): NodeRow[] {
      return this.ids.map((id) => app.lab?.node(id)).filter((node) => node !== null && node !== undefined);
    },
    get isAll() {
      return control.value === "all";
    },
  };
}

/**
 * A select with changing options. It does not update while the user is choosing.
 * @param most maximum number of options
 */
export function passing(label: string, most: number) {
  const control = h("select");
  return {
    control,
    label: field(label, control),
    /** @param things the current options */
    offer(things: { id: string; text: string }[]) {
      if (document.activeElement === control && things.some(({ id }) => id === control.value)) return;
      const { value } = control;
      redraw(control, things.slice(0, most), () =>
        things.slice(0, most).map(({ id, text }) => h("option", { value: id, selected: id === value }, text)),
      );
      control.disabled = things.length === 0;
    },
  };
}

/** Thrown to cancel an action after a field has shown its validation error. */
class Refused extends Error {}

/** A number field. Invalid input shows an error instead of being clamped. */
function figure(
  text: string,
  { min = 0, max = 1e9, step = 1 }: { min?: number; max?: number; step?: number | "any" },
  start = "",
) {
  const input = h("input", { type: "number", min, max, step, value: start });
  const label = field(text, input);
  const why = h("strong", { id: `figure${(figures += 1)}` });
  const forgive = () => {
    why.remove();
    for (const name of ["aria-invalid", "aria-label", "aria-describedby"]) input.removeAttribute(name);
  };
  input.addEventListener("input", forgive);
  const refuse = (sentence = t("Enter a number from {min} to {max}.", { min, max })): never => {
    setText(why, sentence);
    label.append(why);
    input.setAttribute("aria-invalid", "true");
    // Keep the error text in the label out of the accessible name.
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
  return { input, label, refuse, read };
}
let figures = 0;

/** An optional number field that shows the current value. Blank means no change. */
export function blank(text: string, range: { min?: number; max?: number } = {}): Blank {
  const { input, label, refuse, read } = figure(text, { ...range, step: "any" });
  let now: number[] = [];
  return {
    label,
    refuse,
    get value() {
      return read();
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

/** Omits the property if the field is blank. */
export const part = (name: string, value: number | null, unit: number): Record<string, number> =>
  value === null ? {} : { [name]: Math.round(value * unit) };

/** A required number field. */
export function number(text: string, start: number, range: { min?: number; max?: number; step?: number } = {}) {
  const { label, refuse, read } = figure(text, range, String(start));
  return {
    label,
    refuse,
    get value() {
      return read() ?? refuse();
    },
  };
}

/** Shows an error if a range ends before it starts. */
export function checkRange(from: { value: number | null }, to: { value: number | null; refuse: (why: string) => never }) {
  const [least, most] = [from.value, to.value];
  if (least !== null && most !== null && most < least) to.refuse(t("The maximum must be at least {least}.", { least }));
}
