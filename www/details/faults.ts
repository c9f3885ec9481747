/**
 * `<netsplit-faults>`: the active faults, and controls for nodes, messages, links, clocks and disks. The controls are built when
 * the first group is opened.
 */

import { html } from "lit-html";
import { BETRAYALS } from "../app/limits.ts";
import type { LinkRow, SystemText } from "../netsplit.js";
import { heal } from "../stage/by-hand.ts";
import { openTraitor } from "../stage/traitor.ts";
import { h, redraw } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { TabPart } from "../ui/part.ts";
import { button, fragment } from "../ui/templates.ts";
import { groups } from "./fault-groups.ts";
import { offersGroup } from "./fault-offers.ts";

/** How many faults are listed. */
const LISTED = 20;
/** Faults without effect that are named; the latest come last. */
const IDLE_LISTED = 3;

const titles = (): Record<keyof typeof groups, string> => ({
  nodes: t("Nodes"),
  messages: t("Messages"),
  links: t("Links"),
  partitions: t("Partitions"),
  clocks: t("Clocks"),
  disks: t("Disks"),
  order: t("Pending events"),
});

class Faults extends TabPart {
  #wrong = h("div");
  /** Redraw callbacks of the built groups. */
  #groups: (() => void)[] = [];
  #filled = false;
  /** The system that the groups were built for. */
  #system: SystemText | null = null;
  /** The actions that a challenge offered then. */
  #offered: string | undefined;

  setUp() {
    this.keep([], () => this.#draw());
  }

  /** Builds the groups for the open run. */
  #make() {
    const open = [...this.querySelectorAll("details")].map((group) => group.open);
    this.#groups = [];
    this.#filled = false;
    this.replaceChildren(
      this.#wrong,
      fragment(
        this.app.lab?.lies() && this.app.run.limits.offers(...BETRAYALS)
          ? html`<p>${button(t("Choose a traitor…"), () => openTraitor(this.app))}</p>`
          : null,
      ),
      ...(Object.entries(titles()) as [keyof typeof groups, string][]).map(([group, title], n) =>
        h(
          "details",
          { class: "group", hidden: !offersGroup(this.app, group), open: open[n], ontoggle: () => this.#fill() },
          h("summary", null, title),
        ),
      ),
    );
  }

  #fill() {
    if (this.#filled) return;
    this.#filled = true;
    const [nodes, messages, links, partitions, clocks, disks, order] = this.querySelectorAll("details");
    for (const [place, fill] of [
      [nodes, groups.nodes],
      [messages, groups.messages],
      [links, groups.links],
      [partitions, groups.partitions],
      [clocks, groups.clocks],
      [disks, groups.disks],
      [order, groups.order],
    ] as const) {
      const { content, draw } = fill(this.app);
      place?.append(...content);
      if (place && draw) this.#groups.push(() => place.open && draw());
      place?.addEventListener("toggle", () => place.open && draw?.());
      draw?.();
    }
  }

  /** Lists the active faults. */
  #draw() {
    const { lab } = this.app;
    const { system } = this.app.run;
    if (!lab) return;
    const offered = this.app.run.limits.challenge?.offers.names.join();
    if (system !== this.#system || offered !== this.#offered) {
      this.#offered = offered;
      this.#system = system;
      this.#make();
    }
    for (const draw of this.#groups) draw();
    // A partition's description already covers its links, and delivery by hand is no fault.
    const byHand = lab.byHand() === true;
    const [faults, links] = [lab.faults(), lab.links().filter((link) => hasOwnFault(link) || (link.held && !byHand))];
    const spoken = [...faults, ...links].map((row) => row.spoken);
    const ofLinks = links.length > 0 || faults.some(({ cut }) => cut);
    const idle = [...new Set(lab.notices().flatMap(({ name, text }) => (name === null ? text : [])))].slice(-IDLE_LISTED);
    redraw(this.#wrong, [spoken, idle, offered], () => [
      spoken.length > 0 && fragment(this.#active(spoken, ofLinks)),
      idle.map((text) => h("p", { class: "setting-refused", role: "status" }, text)),
    ]);
  }

  #active(faults: string[], ofLinks: boolean) {
    const more = faults.length - LISTED;
    return html`
      <h3>${t("Active faults")}</h3>
      <ul>${faults.slice(0, LISTED).map((text) => html`<li>${text}</li>`)}</ul>
      ${more > 0 ? html`<p class="muted">${t("{n} more {n|fault is|faults are} active.", { n: more })}</p>` : null}
      ${ofLinks ? this.#repairs() : null}`;
  }

  #repairs() {
    const { limits } = this.app.run;
    const reset = () => this.app.actions.act("reset-channels");
    return html`
      <div class="row">
        ${button(t("Heal all links"), () => heal(this.app), { key: "heal", hidden: !limits.offers("heal") })}
        ${button(t("Reset all link settings"), reset, { key: "reset", hidden: !limits.offers("reset-channels") })}
      </div>`;
  }
}

/** Whether a link has a fault other than being cut or held. */
const hasOwnFault = ({ clogged_until_us, delay_us, loss_ppm, duplicate_ppm, reorder_ppm }: LinkRow) =>
  clogged_until_us !== null || delay_us !== null || [...loss_ppm, duplicate_ppm, reorder_ppm].some(Boolean);

// Last, because an element that is already in the page uses the helpers at once.
customElements.define("netsplit-faults", Faults);
