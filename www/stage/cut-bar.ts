/**
 * `<netsplit-cut-bar>`: replaces the toolbar while the user edits a partition. Clicking a node, here or on the canvas,
 * moves it to the other side.
 */

import type { CutKind } from "../app/look.ts";
import { h, redraw } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { list } from "../ui/words.ts";
import { applyCut, nodesOn, preset, shapeHints, sideNames, switchSide } from "./cutting.ts";

const presets: () => [CutKind, string][] = () => [
  ["islands", t("Split in half")],
  ["isolate", t("Isolate")],
  ["bridge", t("Bridge")],
  ["ring", t("Ring")],
  ["one-way", t("One-way")],
];

/** Larger clusters have no switch for each node: they are switched on the canvas. */
const CROWD = 60;
/** More nodes than this are counted, not named. */
const NAMED = 9;

class CutBar extends Part {
  /** Overlays the toolbar and caption, so that the stage does not move while the user picks nodes. */
  #sheet = h("div", { class: "cut-sheet" });

  setUp() {
    this.hidden = true;
    this.append(this.#sheet);
    this.on(["open", "mode"], () => this.#draw());
  }

  #draw() {
    const { system } = this.app.run;
    const { cut } = this.app.look;
    const opened = this.hidden && cut !== null;
    const left = cut === null && this.contains(document.activeElement);
    this.hidden = cut === null;
    if (left) this.#leave();
    if (!system || !cut) return;
    const { nodes } = system;
    redraw(this.#sheet, [cut.kind, [...cut.sides], nodes], () => [
      h("p", { role: "status" }, `${shapeHints()[cut.kind]} ${this.#sentence()}`.trim()),
      cut.kind !== "ring" &&
        nodes.length <= CROWD &&
        h(
          "div",
          { role: "group", "aria-label": t("Which side is each node on?"), class: "switches" },
          nodes.map(({ id, name }) =>
            h(
              "button",
              {
                type: "button",
                key: `side${id}`,
                class: "switch",
                "data-side": cut.sides.get(id) ?? 1,
                onclick: () => switchSide(this.app, id),
              },
              h("span", null, name),
              h("small", null, sideNames()[cut.sides.get(id) ?? 1]),
            ),
          ),
        ),
      h(
        "div",
        { class: "row" },
        h(
          "div",
          { role: "group", "aria-label": t("Partition shape"), class: "row" },
          presets().map(([kind, label]) =>
            h(
              "button",
              {
                type: "button",
                key: kind,
                title: shapeHints()[kind],
                "aria-pressed": String(kind === cut.kind),
                onclick: () => preset(this.app, kind),
              },
              label,
            ),
          ),
        ),
        h("span", { class: "space" }),
        h("button", { type: "button", key: "apply", class: "strong", onclick: () => this.#apply() }, t("Apply")),
        h("button", { type: "button", key: "cancel", onclick: () => this.app.look.endCut() }, t("Cancel")),
      ),
    ]);
    if (opened) (this.querySelector("[data-key=islands]") as HTMLElement | null)?.focus({ preventScroll: true });
  }

  /** Shows the toolbar again and returns the focus to the button that opened this bar. */
  #leave() {
    const actions = document.querySelector("netsplit-actions");
    actions?.classList.remove("away");
    const opener = actions?.querySelector<HTMLElement>("[data-key=cut]:not([hidden])");
    (opener ?? actions?.querySelector<HTMLElement>("[tabindex='0']"))?.focus({ preventScroll: true });
  }

  /** Lists the nodes on each side. A ring has no sides. */
  #sentence() {
    const { system } = this.app.run;
    const { cut } = this.app.look;
    if (!system || !cut) return "";
    const { nodes } = system;
    const names = (side: number) => {
      const all = nodesOn(cut, side).map((id) => nodes.find((node) => node.id === id)?.name ?? "");
      return all.length <= NAMED
        ? list(all)
        : t("{names} and {n} others", { names: all.slice(0, 3).join(", "), n: all.length - 3 });
    };
    if (cut.kind === "ring") return "";
    if (cut.kind === "one-way")
      return t("From: {from}. To: {to}.", { from: names(0) || t("no nodes"), to: names(1) || t("no nodes") });
    const sides = { a: names(0) || t("no nodes"), b: names(1) || t("no nodes"), bridge: names(2) };
    if (cut.kind === "bridge") return t("Side A: {a}. Side B: {b}. Bridge: {bridge}.", sides);
    // A side without clients gets no requests.
    const clients = nodes.filter((node) => node.client).map(({ id }) => cut.sides.get(id));
    const alone = [0, 1].filter((side) => clients.length > 0 && !clients.includes(side) && names(side));
    return [
      t("Side A: {a}. Side B: {b}.", sides),
      ...alone
        .map((side) => ({ names: names(side) }))
        .map((args) => this.app.run.term("unreachable", args) ?? t("No client can reach {names}.", args)),
    ].join(" ");
  }

  #apply() {
    const { cut } = this.app.look;
    if (!cut) return;
    this.app.look.endCut();
    void applyCut(this.app, cut);
  }
}
customElements.define("netsplit-cut-bar", CutBar);
