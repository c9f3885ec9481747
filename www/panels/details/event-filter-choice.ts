/** The button and panel that filter the event list by node and event type. */

import type { Parts } from "../../app/app.ts";
import { type Filter, KINDS } from "../../app/run/event-filter.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";

type App = Parts<"run" | "look">;

/** Above this many nodes, only chosen or selected ones are listed. If those are too many as well, they share one entry. */
const MANY = 24;

export class FilterChoice {
  button = h("button", { type: "button", class: "quiet", "aria-expanded": "false", onclick: () => this.#unfold() }, t("Filter"));
  #nodes = h("div", { class: "row", role: "group", "aria-label": t("Nodes") });
  #kinds = h("div", { class: "row", role: "group", "aria-label": t("Event types") });
  element = h("div", { class: "event-filter", hidden: true }, this.#nodes, this.#kinds);
  #choose;
  /** Nodes chosen since the panel opened. They stay listed so that they can be chosen again. */
  #once: Set<number> = new Set();

  constructor(choose: (part: Partial<Filter>) => void) {
    this.#choose = choose;
  }

  get isOpen() {
    return !this.element.hidden;
  }

  #unfold() {
    this.#once.clear();
    this.element.hidden = this.isOpen;
    this.button.setAttribute("aria-expanded", String(this.isOpen));
  }

  /** @param occurring the event kinds in this run */
  draw(app: App, { nodes, kinds }: Filter, occurring: Set<string>) {
    const on = nodes.length + kinds.length;
    // The border marks an active filter without changing the button's width.
    this.button.classList.toggle("quiet", on === 0);
    if (on > 0) this.button.setAttribute("aria-label", t("Filter: {n} active", { n: on }));
    else this.button.removeAttribute("aria-label");
    const all = app.run.system?.nodes ?? [];
    for (const node of nodes) this.#once.add(node);
    const close = new Set([...this.#once, ...app.look.viewport.chosen, app.look.selectedNode]);
    const offered = all.length > MANY ? all.filter(({ id }) => close.has(id)) : all;
    redraw(this.#nodes, [offered, nodes], () => {
      if (offered.length === 0) return [h("p", { class: "muted" }, t("Select nodes in the cluster to see only their events."))];
      if (offered.length <= MANY) return offered.map(({ id, name }) => this.#toggle(id, name, nodes, (nodes) => ({ nodes })));
      const pressed = nodes.length > 0;
      const choose = () => this.#choose({ nodes: pressed ? [] : offered.map(({ id }) => id) });
      return [
        h(
          "button",
          { type: "button", key: "all", "aria-pressed": String(pressed), onclick: choose },
          t("{n} {n|node|nodes}", { n: nodes.length || offered.length }),
        ),
      ];
    });
    const some = KINDS.filter(({ id }) => occurring.has(id) || kinds.includes(id));
    redraw(this.#kinds, [some.map(({ id }) => id), kinds], () =>
      some.map(({ id, name }) => this.#toggle(id, name(), kinds, (kinds) => ({ kinds }))),
    );
  }

  #toggle<T extends string | number>(one: T, name: string, chosen: T[], part: (chosen: T[]) => Partial<Filter>) {
    const pressed = chosen.includes(one);
    const choose = () => this.#choose(part(pressed ? chosen.filter((each) => each !== one) : [...chosen, one]));
    return h("button", { type: "button", key: one, "aria-pressed": String(pressed), onclick: choose }, name);
  }
}
