/**
 * A diagram's selection and hover. Selecting an event highlights its causal past and future. Selecting a second one tells their
 * order and shows the shortest chain between them.
 */

import { t } from "../../base/language.ts";
import { count } from "../../base/words.ts";
import type { SpaceTimeHit as Hit, SpaceTimeLook } from "../../netsplit.js";
import type { Subject } from "./subject.ts";
import type { Telling } from "./telling.ts";

type Of = {
  subject: () => Subject | null;
  look: () => SpaceTimeLook;
  /** Updates the controls. */
  changed: () => void;
  /** Requests a repaint. */
  ask: () => void;
  telling: () => Telling;
};

export class Choice {
  selected: number | null = null;
  /** The chain's other end. */
  other: number | null = null;
  /** The hovered or focused event. */
  hover: number | null = null;
  /** Whether the next selected event ends the chain. */
  chaining = false;
  #of;

  constructor(of: Of) {
    this.#of = of;
  }

  /** Clears a stale selection. */
  forget() {
    this.selected = this.other = this.hover = null;
    this.chaining = false;
    this.#tell("");
  }

  /** Mirrors a selection made in another view. */
  follow(event: number | null) {
    if (this.chaining && event !== null && this.selected !== null) {
      this.select(event);
      return this.#of.subject()?.select(this.selected, null);
    }
    this.#tell("");
    this.selected = event;
    this.other = null;
    this.#of.changed();
  }

  nothing() {
    this.#tell("");
    this.selected = this.other = null;
    this.chaining = false;
    this.#of.subject()?.unselect();
    this.#of.changed();
    this.#of.ask();
  }

  /** @param second as the other end of a chain */
  select(event: number, second = false) {
    const subject = this.#of.subject();
    const source = subject?.source;
    if (!source) return;
    if ((second || this.chaining) && this.selected !== null && event !== this.selected) {
      this.other = event;
      this.chaining = false;
      this.#of.changed();
      this.#tellChain(subject, this.selected, event);
      return this.#of.ask();
    }
    this.selected = event;
    this.other = null;
    this.chaining = false;
    this.#tell("");
    const row = source.spaceTimeEvent(event, this.#of.look());
    if (row)
      this.#of
        .telling()
        .say(
          `${row.text} ${t("{past} {past|event|events} before it, {future} after it, the others concurrent.", { past: row.past, future: count(row.future) })}`,
        );
    this.#of.changed();
    subject.select(event, row?.lane ?? null);
    this.#of.ask();
  }

  /** Toggles the mode for choosing the chain's other end. */
  chainTo() {
    this.chaining = !this.chaining;
    this.#of.changed();
    this.#tell(this.chaining ? t("Choose a second event: is the first one before it, after it or concurrent?") : "");
  }

  #tellChain(subject: Subject, a: number, b: number) {
    const between = subject.source?.spaceTimeBetween(a, b);
    if (!between?.ok) return;
    const { text, chain, messages } = between.value;
    const path = t("The shortest chain has {messages} {messages|message|messages} and {events} events.", {
      messages,
      events: count(chain.length),
    });
    this.#tell(messages > 0 ? `${text} ${path}` : text);
  }

  /** Shows the question or its answer. An empty text withdraws it. */
  #tell(text: string) {
    this.#of.telling().say(text);
    this.#of.subject()?.tell(text);
  }

  /** Previews the hovered item in all views. */
  point(hit: Hit | null) {
    const event = hit?.kind === "event" ? hit.event : null;
    this.#of.subject()?.hover(hit?.lane ?? null);
    this.#of.telling().point(hit && hit.kind === "message" ? hit.text : null, event);
    if (event === this.hover) return;
    this.hover = event;
    this.#of.ask();
  }
}
