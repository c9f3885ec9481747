/**
 * `<netsplit-cut-bar>`: replaces the toolbar while the user edits a partition. Clicking a node or a group, here or on the canvas,
 * moves it to the other side.
 */

import { Part } from "../../app/elements/part.ts";
import type { CutKind, CutMode } from "../../app/run/look.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { list } from "../../base/words.ts";
import { cutGroups } from "./cut-groups.ts";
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

class CutBar extends Part<"run" | "time" | "actions" | "look"> {
  /** Overlays the toolbar and caption, so that the stage does not move while the user picks nodes. */
  #sheet = h("div", { class: "cut-sheet" });
  /** Whether the members of large groups have switches too. */
  #showsAll = false;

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
    redraw(this.#sheet, [cut.kind, [...cut.sides], nodes, this.#showsAll], () => [
      h("p", { role: "status" }, `${shapeHints()[cut.kind]} ${this.#sentence()}`.trim()),
      cut.kind !== "ring" && this.#switches(cut),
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
                "aria-description": shapeHints()[kind],
                "aria-pressed": String(kind === cut.kind),
                onclick: () => preset(this.app, kind),
              },
              label,
            ),
          ),
        ),
        h("span", { class: "space" }),
        cut.kind !== "ring" && this.#eachNode(nodes.length),
        h("button", { type: "button", key: "apply", class: "strong", onclick: () => this.#apply() }, t("Apply")),
        h("button", { type: "button", key: "cancel", onclick: () => this.app.look.endCut() }, t("Cancel")),
      ),
    ]);
    if (opened) (this.querySelector("[data-key=islands]") as HTMLElement | null)?.focus({ preventScroll: true });
  }

  #switches(cut: CutMode) {
    const nodes = this.app.run.system?.nodes ?? [];
    const groups = cutGroups(this.app);
    const canShowAll = nodes.length <= CROWD;
    const buttons = [];
    for (const group of groups) {
      if (group.hasSwitch) buttons.push(this.#switch(cut, `${group.name} (${group.nodes.length})`, group.nodes));
      const isListed = group.isFolded ? this.#showsAll && canShowAll : group.nodes.length <= CROWD;
      if (isListed) buttons.push(...group.nodes.map((id) => this.#switch(cut, nodes[id]?.name ?? "", [id])));
    }
    return (
      buttons.length > 0 &&
      h("div", { role: "group", "aria-label": t("Which side is each node on?"), class: "switches" }, buttons)
    );
  }

  /** The button that unfolds large groups. It stands outside the switches, so that they keep to one row. */
  #eachNode(nodeCount: number) {
    if (nodeCount > CROWD || !cutGroups(this.app).some((group) => group.isFolded)) return null;
    const onclick = () => {
      this.#showsAll = !this.#showsAll;
      this.#draw();
    };
    return h("button", { type: "button", key: "all", "aria-pressed": String(this.#showsAll), onclick }, t("Each node"));
  }

  /** The switch of a node or of a group. */
  #switch(cut: CutMode, name: string, nodes: number[]) {
    const [side = 1, other] = new Set(nodes.map((id) => cut.sides.get(id) ?? 1));
    const isSplit = other !== undefined;
    const isGroup = nodes.length > 1;
    return h(
      "button",
      {
        type: "button",
        key: `${isGroup ? "group" : "side"}${nodes[0]}`,
        class: "switch",
        "data-side": isSplit ? 2 : side,
        onclick: () => switchSide(this.app, nodes),
      },
      h(isGroup ? "b" : "span", null, name),
      h("small", null, isSplit ? t("both sides") : sideNames()[side]),
    );
  }

  /** The names on one side. A large group that is all there counts as one. */
  #namesOn(cut: CutMode, side: number) {
    const whole = cutGroups(this.app).filter((group) => group.isFolded && group.nodes.every((id) => cut.sides.get(id) === side));
    const single = nodesOn(cut, side).filter((id) => !whole.some((group) => group.nodes.includes(id)));
    const groups = whole.map((group) => `${group.name} (${group.nodes.length})`);
    return [...groups, ...single.sort((a, b) => a - b).map((id) => this.app.run.system?.nodes[id]?.name ?? "")];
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
      const all = this.#namesOn(cut, side);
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
    applyCut(this.app, cut);
  }
}
customElements.define("netsplit-cut-bar", CutBar);
