// @ts-check
/** The controls of a diagram: its toolbar, the More menu and the Lanes dialog. */
import { openDialog } from "./dialog.js";
import { h, redraw } from "./dom.js";
import { t } from "./language.js";
import { openMenu } from "./menu.js";

/**
 * @typedef {{
 *   timed: boolean,
 *   axis: "time" | "order",
 *   finding: boolean,
 *   chaining: boolean,
 *   chosen: boolean,
 *   collapsed: boolean,
 *   compared: number | null,
 *   others: { id: number, name: string }[],
 * }} State what the controls show; `others` can be compared with
 * @typedef {{
 *   setAxis: (axis: "time" | "order") => void,
 *   zoom: (factor: number) => void,
 *   all: () => void,
 *   find: () => void,
 *   findPattern: () => void,
 *   chainTo: () => void,
 *   collapse: () => void,
 *   chooseLanes: () => void,
 *   compare: (with_: number | null) => void,
 *   save: () => void,
 * }} Handlers
 */

export class Bar {
  element = h("div", { class: "st-bar", role: "toolbar", "aria-label": t("Space-time diagram") });
  #state;
  #lastActions;

  /** @param {() => State} state @param {Handlers} handlers */
  constructor(state, handlers) {
    this.#state = state;
    this.#lastActions = handlers;
  }

  draw() {
    const state = this.#state();
    const { timed, axis, finding, chaining, chosen } = state;
    const handlers = this.#lastActions;
    redraw(this.element, [timed, axis, chosen, chaining, finding], () => [
      timed && button(t("Time"), () => handlers.setAxis("time"), { key: "time", "aria-pressed": String(axis === "time") }),
      timed && button(t("Order"), () => handlers.setAxis("order"), { key: "order", "aria-pressed": String(axis === "order") }),
      button("\u2212", () => handlers.zoom(2), { key: "out", "aria-label": t("Zoom out"), title: t("Zoom out") }),
      button("+", () => handlers.zoom(0.5), { key: "in", "aria-label": t("Zoom in"), title: t("Zoom in") }),
      button(t("All"), () => handlers.all(), { key: "all", title: t("Show the whole run") }),
      button(t("Find…"), () => handlers.find(), { key: "find", "aria-expanded": String(finding) }),
      button(t("More…"), (event) => this.#more(/** @type {Element} */ (event.currentTarget)), { key: "more" }),
      chosen && button(t("Chain to…"), () => handlers.chainTo(), { key: "chain", "aria-pressed": String(chaining) }),
    ]);
  }

  /** @param {Element} at */
  #more(at) {
    const { collapsed, others, compared } = this.#state();
    const handlers = this.#lastActions;
    openMenu(
      t("Space-time diagram"),
      [
        { label: collapsed ? t("Expand local events") : t("Collapse local events"), run: () => handlers.collapse() },
        { label: t("Lanes…"), run: () => handlers.chooseLanes() },
        { label: t("Find a pattern…"), run: () => handlers.findPattern() },
        ...others.map(({ id, name }) => ({ label: t("Compare with {branch}", { branch: name }), run: () => handlers.compare(id) })),
        ...(compared === null ? [] : [{ label: t("End the comparison"), run: () => handlers.compare(null) }]),
        { label: t("Save a picture (SVG)"), run: () => handlers.save() },
      ],
      at,
    );
  }
}

/** @param {string} label @param {(event: MouseEvent) => void} onclick @param {Record<string, unknown>} props */
const button = (label, onclick, props) => h("button", { type: "button", class: "quiet", onclick, ...props }, label);

/** Chooses which lanes are drawn. @param {import("../netsplit.js").SpaceTimeLane[]} lanes @param {Set<number>} hidden is changed @param {() => void} changed */
export function chooseLanes(lanes, hidden, changed) {
  openDialog(t("Lanes"), () => [
    h("p", null, t("Hiding a lane preserves the causal order. Dotted lines show messages that passed through it.")),
    ...lanes.map(({ name, events }, lane) =>
      h(
        "label",
        { class: "check" },
        h("input", {
          type: "checkbox",
          checked: !hidden.has(lane),
          onchange: (/** @type {Event} */ event) => {
            if (/** @type {HTMLInputElement} */ (event.target).checked) hidden.delete(lane);
            else hidden.add(lane);
            changed();
          },
        }),
        ` ${name} (${t("{n} {n|event|events}", { n: events })})`,
      ),
    ),
  ]);
}

/** @param {string} svg @param {string} name of the file, without its end */
export function save(svg, name) {
  const href = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
  h("a", { href, download: `${name.replaceAll("/", "-")}-space-time.svg` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 10_000);
}
