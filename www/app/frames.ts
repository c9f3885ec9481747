/** Notifies listeners of changes, at most once per animation frame. An idle page requests no frames. */

import { isEmbed } from "../base/session-history.ts";
import { requestFrame } from "../base/settled.ts";

/**
 * open: another run; moment: the run or the cursor moved; look: view, selection or hover; turn: playback stopped for a traitor's turn;
 * search: the explorer's choices, progress or result; code: the editor's text or its notices; hand: the time or the outcomes of the
 * flag in hand.
 */
export type Change =
  | "open"
  | "moment"
  | "branches"
  | "caption"
  | "look"
  | "panel"
  | "mode"
  | "settings"
  | "failed"
  | "turn"
  | "search"
  | "code"
  | "hand";

/** The work that frames do besides notifying. */
type Driver = {
  playing(): boolean;
  /** A long task continues with every frame, even when paused. */
  busy(): boolean;
  advance(elapsedMs: number): void;
  /** Called immediately after a change. */
  changed(changes: Change[]): void;
  /** Called once per frame, before the listeners. */
  drawing(changes: Set<Change>): void;
};

const FRAME_MS_MAX = 100;
const SLOW_MS = 200;

export class Frames {
  #listeners: { changes: Change[]; listener: () => void; slow: boolean; calledAt: number; due: boolean; stopped: boolean }[] = [];
  #changes: Set<Change> = new Set();
  #frame = 0;
  #lastFrame = 0;
  #wasPlaying = false;
  #isOutOfView = false;
  /** Browsers give an embed out of view no frames and few timers. It must still open its run for printing, so messages stand in. */
  readonly #standIn = new MessageChannel();

  constructor(private readonly driver: Driver) {
    if (isEmbed()) this.#followView();
  }

  #followView() {
    const look = (entries: IntersectionObserverEntry[]) => {
      this.#isOutOfView = !entries.at(-1)?.isIntersecting;
      if (this.#isOutOfView) this.#standIn.port2.postMessage(null);
    };
    new IntersectionObserver(look).observe(document.documentElement);
    this.#standIn.port1.onmessage = () => {
      if (this.#frame === 0 || this.driver.playing()) return;
      cancelAnimationFrame(this.#frame);
      this.#draw(performance.now());
    };
  }

  /**
   * Calls `listener` in the frame after any of these changes. `slow` limits it to a few calls a second during playback.
   * @returns a function that unsubscribes
   */
  on(changes: Change[], listener: () => void, { slow = false }: { slow?: boolean } = {}): () => void {
    const entry = { changes, listener, slow, calledAt: 0, due: false, stopped: false };
    this.#listeners.push(entry);
    return () => {
      entry.stopped = true;
      this.#listeners = this.#listeners.filter((each) => each !== entry);
    };
  }

  changed(...changes: Change[]) {
    this.driver.changed(changes);
    for (const change of changes) this.#changes.add(change);
    this.#ask();
  }

  #ask() {
    if (this.#frame !== 0) return;
    this.#frame = requestFrame((now) => this.#draw(now));
    if (this.#isOutOfView) this.#standIn.port2.postMessage(null);
  }

  #draw(now: number) {
    this.#frame = 0;
    const elapsed = Math.min(FRAME_MS_MAX, Math.max(0, now - this.#lastFrame));
    this.#lastFrame = now;
    if (this.driver.playing() || this.driver.busy()) this.driver.advance(this.#wasPlaying ? elapsed : 0);
    this.#wasPlaying = this.driver.playing();

    const playing = this.driver.playing();
    this.driver.drawing(this.#changes);
    const changes = this.#changes;
    this.#changes = new Set();
    // During playback, slow listeners take turns, so that no frame pays for all of them.
    const waiting = this.#listeners.filter((entry) => entry.slow && entry.due && now - entry.calledAt >= SLOW_MS);
    const turn = waiting.find((entry) => waiting.every((other) => entry.calledAt <= other.calledAt));
    for (const entry of this.#listeners) {
      // An earlier listener may have removed this one, for example by switching tabs.
      if (entry.stopped) continue;
      entry.due ||= entry.changes.some((change) => changes.has(change));
      if (!entry.due || (entry.slow && playing && entry !== turn && !changes.has("open"))) continue;
      entry.calledAt = now;
      entry.due = false;
      entry.listener();
    }
    if (this.driver.playing() || this.driver.busy()) this.#ask();
  }
}
