/** The controls of a diagram: its toolbar, the More menu and the Lanes dialog. */

import { openDialog } from "../../app/elements/dialog.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { SpaceTimeLane } from "../../netsplit.js";
import { openMenu } from "../../ui/menu.ts";

/** The controls' state. `others` lists the candidates for comparison. */
export type State = {
  timed: boolean;
  axis: "time" | "order";
  finding: boolean;
  chaining: boolean;
  chosen: boolean;
  collapsed: boolean;
  compared: number | null;
  others: { id: number; name: string }[];
};

type Handlers = {
  setAxis: (axis: "time" | "order") => void;
  zoom: (factor: number) => void;
  all: () => void;
  find: () => void;
  findPattern: () => void;
  chainTo: () => void;
  collapse: () => void;
  chooseLanes: () => void;
  compare: (with_: number | null) => void;
  save: () => void;
};

export class Bar {
  element = h("div", { class: "st-bar", role: "toolbar", "aria-label": t("Space-time diagram") });
  #state;
  #handlers;

  constructor(state: () => State, handlers: Handlers) {
    this.#state = state;
    this.#handlers = handlers;
  }

  draw() {
    const state = this.#state();
    const { timed, axis, finding, chaining, chosen } = state;
    const handlers = this.#handlers;
    redraw(this.element, [timed, axis, chosen, chaining, finding], () => [
      timed && button(t("Time"), () => handlers.setAxis("time"), { key: "time", "aria-pressed": String(axis === "time") }),
      timed && button(t("Order"), () => handlers.setAxis("order"), { key: "order", "aria-pressed": String(axis === "order") }),
      button("\u2212", () => handlers.zoom(2), { key: "out", "aria-label": t("Zoom out"), title: t("Zoom out") }),
      button("+", () => handlers.zoom(0.5), { key: "in", "aria-label": t("Zoom in"), title: t("Zoom in") }),
      button(t("All"), () => handlers.all(), { key: "all", title: t("Show the whole run") }),
      button(t("Find…"), () => handlers.find(), { key: "find", "aria-expanded": String(finding) }),
      button(t("Tools…"), (event) => this.#more(event.currentTarget as Element), { key: "more" }),
      chosen && button(t("Before or after…"), () => handlers.chainTo(), { key: "chain", "aria-pressed": String(chaining) }),
    ]);
  }

  #more(at: Element) {
    const { collapsed, others, compared } = this.#state();
    const handlers = this.#handlers;
    openMenu(
      t("Space-time diagram"),
      [
        { label: collapsed ? t("Expand local events") : t("Collapse local events"), run: () => handlers.collapse() },
        { label: t("Lanes…"), run: () => handlers.chooseLanes() },
        { label: t("Find a pattern…"), run: () => handlers.findPattern() },
        ...others.map(({ id, name }) => ({
          label: t("Compare with {branch}", { branch: name }),
          run: () => handlers.compare(id),
        })),
        ...(compared === null ? [] : [{ label: t("End the comparison"), run: () => handlers.compare(null) }]),
        { label: t("Save a picture (SVG)"), run: () => handlers.save() },
      ],
      at,
    );
  }
}

const button = (label: string, onclick: (event: MouseEvent) => void, props: Record<string, unknown>) =>
  h("button", { type: "button", class: "quiet", onclick, ...props }, label);

/**
 * Chooses which lanes are drawn.
 * @param hidden modified in place
 */
export function chooseLanes(lanes: SpaceTimeLane[], hidden: Set<number>, changed: () => void) {
  openDialog(t("Lanes"), () => [
    h("p", null, t("Hiding a lane preserves the causal order. Dotted lines show messages that passed through it.")),
    ...lanes.map(({ name, events }, lane) =>
      h(
        "label",
        { class: "check" },
        h("input", {
          type: "checkbox",
          checked: !hidden.has(lane),
          onchange: (event: Event) => {
            if ((event.target as HTMLInputElement).checked) hidden.delete(lane);
            else hidden.add(lane);
            changed();
          },
        }),
        ` ${name} (${t("{n} {n|event|events}", { n: events })})`,
      ),
    ),
  ]);
}

/** @param name file name without extension */
export function save(svg: string, name: string) {
  const href = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
  h("a", { href, download: `${name.replaceAll("/", "-")}-space-time.svg` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 10_000);
}
