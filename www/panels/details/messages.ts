/** `<netsplit-messages>`: the messages and timers that wait for the user during delivery by hand. */

import { TabPart } from "../../app/elements/part.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { Action, EnabledRow, MessageRow } from "../../netsplit.js";
import { toggleByHand } from "../../views/actions/by-hand.ts";
import { messageName } from "../../views/actions/node-actions.ts";
import { openRequest, requestLabel } from "../../views/actions/request.ts";

/** The greatest number of messages in the list. */
const LISTED = 60;

class Messages extends TabPart<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson"
> {
  setUp() {
    this.addEventListener("keydown", (event) => this.#key(event));
    this.keep(["branches"], () => this.#draw());
  }

  #draw() {
    const { app } = this;
    const { lab } = app;
    if (!lab) return;
    if (!lab.byHand()) {
      redraw(this, null, () => [
        h("p", null, t("Messages arrive by themselves. You can decide instead which one arrives next, or never.")),
        app.run.limits.offers("hold") && this.#button("start", t("Deliver by hand"), () => toggleByHand(app)),
      ]);
      return;
    }
    const messages = lab.messages().filter(({ waiting }) => waiting);
    messages.sort((a, b) => a.sent_us - b.sent_us);
    const enabled = lab.enabled();
    const scheduled = enabled.filter(({ kind }) => kind !== "delivered" && kind !== "lost");
    const receives = ({ id }: MessageRow) => enabled.some(({ item }) => item === id);
    const listed = messages.slice(0, LISTED);
    const state = [
      listed,
      listed.map(receives),
      messages.length,
      scheduled.map(({ item }) => item),
      app.run.limits.challenge?.offers,
    ];
    redraw(this, state, () => [
      h("h3", null, t("{n} {n|message waits|messages wait} for you", { n: messages.length })),
      listed.length > 0 &&
        h(
          "ul",
          { class: "undelivered" },
          listed.map((each) => this.#message(each, receives(each))),
        ),
      messages.length > LISTED && h("p", { class: "muted" }, t("Only the oldest are listed.")),
      app.run.limits.offers("request") && this.#button("request", requestLabel(app), () => openRequest(app)),
      ...(scheduled.length > 0 && app.run.limits.offers("choose") ? this.#scheduled(scheduled) : []),
    ]);
  }

  /** @param receives whether the receiver is running */
  #message(message: MessageRow, receives: boolean) {
    const { system } = this.app.run;
    const { id, epoch, copy } = message;
    const kind = messageName(this.app, message);
    const [from = "", to = ""] = [message.from, message.to].map((node) => system?.nodes[node]?.name);
    const title = t("{message} from {from} to {to}", {
      message: epoch === null ? kind : `${kind}(${epoch})`,
      from,
      to,
    });
    const fields = message.fields.filter(({ label }) => label !== system?.epoch_name);
    const details = [
      ...fields.map(({ label, value }) => `${label}: ${value}`),
      ...(copy ? [t("duplicate")] : []),
      ...(receives ? [] : [t("{node} is not running", { node: to })]),
    ];
    const button = (label: string, name: string, action: Action) =>
      Object.assign(
        this.#button(`${name} ${id}`, label, () => this.#act(action)),
        { hidden: !this.app.run.limits.allows(action) },
      );
    const deliver = button(t("Deliver"), "deliver", { choose: id });
    deliver.disabled = !receives;
    const point = (at: string | null) => () => this.app.look.hover(at);
    const [enter, leave] = [point(`message:${id}`), point(null)];
    return h(
      "li",
      { onpointerenter: enter, onfocusin: enter, onpointerleave: leave, onfocusout: leave },
      h("p", null, h("b", null, title), details.length > 0 && h("span", { class: "muted" }, details.join("; "))),
      h(
        "div",
        { role: "group", "aria-label": title },
        deliver,
        button(t("Drop"), "drop", { message: { message: id, act: "drop" } }),
        button(t("Duplicate"), "duplicate", { message: { message: id, act: "duplicate" } }),
      ),
    );
  }

  #scheduled(events: EnabledRow[]) {
    const row = ({ item, text }: EnabledRow) =>
      h(
        "li",
        null,
        this.#button(item, text, () => this.#act({ choose: item })),
      );
    return [
      h("h3", null, t("Pending events")),
      h("p", { class: "muted" }, t("These happen only if you trigger them or play the run.")),
      h("ul", { class: "scheduled" }, events.map(row)),
    ];
  }

  #act(action: Action) {
    this.app.time.pause();
    this.app.actions.act(action);
    // The next key press must find the new list.
    this.#draw();
  }

  #button(key: string, label: string, onclick: () => void) {
    return h("button", { type: "button", key, onclick }, label);
  }

  /** Up and Down go to the same button of the neighboring message. */
  #key(event: KeyboardEvent) {
    const way = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const name = (event.target as HTMLElement).dataset.key?.split(" ")[0];
    const column = [...this.querySelectorAll<HTMLElement>(".undelivered button:enabled")].filter((button) =>
      button.dataset.key?.startsWith(`${name} `),
    );
    if (!way || column.length === 0) return;
    column[column.indexOf(event.target as HTMLElement) + way]?.focus();
    event.preventDefault();
  }
}
customElements.define("netsplit-messages", Messages);
