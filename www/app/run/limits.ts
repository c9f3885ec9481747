/**
 * What the reader is limited to: an embed's time range and choice of actions, and the rules of a challenge.
 *
 * The lab enforces them for a press, and the part `time` for the cursor. A control reads them only to decide what to offer.
 */

import type { Action, Challenge } from "../../netsplit.js";

export class Limits {
  /**
   * @param actions the names of the actions that the embed allows, or null for all
   * @param challenge the open challenge, as of the cursor
   */
  constructor(
    readonly from_us = 0,
    readonly to_us = Infinity,
    readonly actions: string[] | null = null,
    readonly challenge: Challenge | null = null,
  ) {}

  within(challenge: Challenge | null) {
    return new Limits(this.from_us, this.to_us, this.actions, challenge);
  }

  get hasRange() {
    return this.from_us > 0 || this.to_us < Infinity;
  }

  /** The end of the range, as an option of a move or a sweep. */
  get limit_us() {
    return Math.min(this.to_us, Number.MAX_SAFE_INTEGER);
  }

  /** The embed's part of them, as the lab takes it. */
  get options() {
    return { from_us: this.from_us, to_us: this.limit_us, actions: this.actions };
  }

  get offersAll() {
    return this.actions === null && this.challenge === null;
  }

  /** How many more actions the challenge allows. */
  get left() {
    return Math.max(0, (this.challenge?.actions_max ?? Infinity) - (this.challenge?.actions ?? 0));
  }

  /** Whether no embed limits the reader. */
  get isFree() {
    return !this.hasRange && this.actions === null;
  }

  /** The nearest time in the range. */
  clamp(at_us: number) {
    return Math.min(Math.max(at_us, this.from_us), this.to_us);
  }

  /** Whether any of the actions with these names is allowed. */
  offers(...names: string[]) {
    const lists = [this.actions, this.challenge?.offers.names];
    return names.some((name) => lists.every((list) => list?.includes(name) ?? true));
  }

  allows(action: Action) {
    return this.offers(nameOf(action));
  }
}

/**
 * An action's name in scenario files, as `Action::name` in `src/engine/sim/action_facts.rs` gives it.
 * @param action may come from the host page; a form that the page itself never writes has an empty name
 */
export function nameOf(action: Action): string {
  if (typeof action === "string") return action;
  const [kind = "", content] = Object.entries(action)[0] ?? [];
  if (Object.keys(action).length !== 1) return "";
  const act = typeof content?.act === "string" ? content.act : (Object.keys(content?.act ?? {})[0] ?? "");
  switch (kind) {
    case "restart":
      return Array.isArray(content) ? "" : content?.empty ? "restart-empty" : "restart";
    case "message":
      return act;
    // The id of a message names a link. A scenario file writes `message 3 from S1 to S2` instead.
    case "choose":
      return typeof content !== "string" ? "" : />|^\s*message /.test(content) ? "deliver" : "choose";
    case "system":
      return String(content?.verb ?? "");
    case "traitor":
      return TRAITOR_ACTS.get(act) ?? "";
    // An action on a node's clocks is named with its act.
    default:
      return act === "jump" || act === "rate" ? `${kind}-${act}` : kind;
  }
}

const TRAITOR_ACTS = new Map([
  ["behave", "traitor"],
  ["split", "two-faces"],
  ["write", "write-by-hand"],
  ["tell", "tell"],
]);

/** The actions that make a server a traitor. */
export const BETRAYALS = ["traitor", "two-faces", "write-by-hand"];
