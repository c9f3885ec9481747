/**
 * What is chosen in a diagram: an event, whose past and future stay while the rest fades; a second one, and the shortest chain
 * between the two; and what is pointed at.
 */

import type { SpaceTimeHit as Hit, SpaceTimeLook } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { count } from "../ui/words.ts";
import type { Subject } from "./subject.ts";
import type { Telling } from "./telling.ts";

type Of = {
  subject: () => Subject | null;
  look: () => SpaceTimeLook;
  /** The controls show another state. */
  changed: () => void;
  /** The picture is another one. */
  ask: () => void;
  telling: () => Telling;
};

export class Choice {
  selected: number | null = null;
  /** The chain's other end. */
  other: number | null = null;
  /** What is pointed at, or has the keyboard's focus. */
  hover: number | null = null;
  /** The next event that is chosen is the chain's other end. */
  chaining = false;
  #of;

  constructor(of: Of) {
    this.#of = of;
  }

  /** What was chosen is not here any more. */
  forget() {
    this.selected = this.other = this.hover = null;
  }

  /** Something was chosen elsewhere. */
  follow(event: number | null) {
    this.selected = event;
    this.other = null;
    this.#of.changed();
  }

  nothing() {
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
    if (second && this.selected !== null && event !== this.selected) {
      this.other = event;
      this.chaining = false;
      this.#of.changed();
      this.#tellChain(subject, this.selected, event);
      return this.#of.ask();
    }
    this.selected = event;
    this.other = null;
    const row = source.spaceTimeEvent(event, this.#of.look());
    if (row)
      this.#of
        .telling()
        .say(
          `${row.text} ${t("{past} events before it, {future} after it, the others concurrent.", { past: count(row.past), future: count(row.future) })}`,
        );
    this.#of.changed();
    subject.select(event, row?.lane ?? null);
    this.#of.ask();
  }

  /** Begins to choose the other end of a chain, or does not any more. */
  chainTo() {
    this.chaining = !this.chaining;
    this.#of.changed();
    this.#of.telling().tell(this.chaining ? t("Choose a second event to see the shortest causal chain between the two.") : "");
  }

  #tellChain(subject: Subject, a: number, b: number) {
    const between = subject.source?.spaceTimeBetween(a, b);
    if (!between?.ok) return;
    const { relation, chain, messages } = between.value;
    const text =
      relation === "concurrent"
        ? t("Neither happened before the other: they are concurrent.")
        : t("The shortest chain has {messages} {messages|message|messages} and {events} events.", {
            messages,
            events: count(chain.length),
          });
    this.#of.telling().say(text);
    if (!subject.tell(text)) this.#of.telling().tell(text);
  }

  /** Hovering previews, here and in the other views. */
  point(hit: Hit | null) {
    const event = hit?.kind === "event" ? hit.event : null;
    this.#of.subject()?.hover(hit?.lane ?? null);
    this.#of.telling().point(hit && hit.kind === "message" ? hit.text : null, event);
    if (event === this.hover) return;
    this.hover = event;
    this.#of.ask();
  }
}
