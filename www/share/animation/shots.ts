/** Plays a script on a clock of its own, with the pace and the captions that the lab gives a reader. */

import { unwrap } from "../../base/result.ts";
import type { AlgorithmOption, Caption, Cued, Lab, PaintOptions, ViewName } from "../../netsplit.js";
import { actionTimes, type Script } from "./script.ts";

/** The length of a frame while the run plays. A GIF counts in hundredths of a second. */
export const FRAME_MS = 80;
/** The lab gets a frame's time in parts, which are about as long as a screen's frames. */
const TICK_MS = 20;
/** The time for reading a text on a picture that stands still: per character, at least and at most. */
const CHARACTER_MS = 40;
const READING_MS_MIN = 2_000;
const READING_MS_MAX = 7_000;
/** The last frame stays this much longer. */
const HOLD_MS = 2_000;
/** The longest time for which the last frame stays. */
export const LAST_MS_MAX = READING_MS_MAX + HOLD_MS;
/** The age, in virtual microseconds, from which a sentence carries its time. */
const OLD_US = 1_000_000;

/** A box above the picture: what clients get, or a lesson's question. Either text may be empty. */
export type Card = { headline: string; reason: string; isRed: boolean };

export type Look = PaintOptions & AlgorithmOption;

/** One frame of an animation. */
export type Shot = {
  /** How long it is shown. */
  ms: number;
  at_us: number;
  /** That time as text. */
  clock: string;
  cards: Card[];
  caption: string;
  /** The view as SVG. It works only until the next shot is taken. */
  picture(changes?: Partial<Look>): string;
};

/** Takes the shots of one script from a copy of its run. */
export class Shots implements Iterable<Shot> {
  #clock_ms = 0;
  #caption: Pick<Caption, "text" | "at_us"> & Partial<Caption> = { text: "", at_us: null };
  #isFirst = true;
  /** The latest callout, and whether the picture had room for it. */
  #callout = { text: "", isDrawn: true };

  /** Puts a run that has just opened at the start of its script. */
  static async rewind(lab: Lab, script: Script) {
    if (script.focus) unwrap(lab.setFocus(script.focus));
    if (script.speed !== null) unwrap(lab.setSpeed(script.speed));
    const start_us = hasSteps(script) ? (lab.scenario()?.start_us ?? 0) : script.from_us;
    // A seek to a time includes the actions at that time.
    unwrap(await lab.seekTime(actionTimes(lab).includes(start_us) ? Math.max(0, start_us - 1) : start_us));
  }

  /** @param lab after {@link Shots.rewind} */
  constructor(
    private readonly lab: Lab,
    private readonly script: Script,
    private readonly look: Look,
    private readonly timeText: (us: number) => string,
  ) {}

  *[Symbol.iterator](): Iterator<Shot> {
    this.lab.cue("reset", this.#options);
    this.#caption = { text: this.script.opening, at_us: null };
    if (this.script.kind === "walkthrough") yield* this.#walk();
    else if (this.script.kind === "lesson") yield* this.#performSteps();
    else yield* this.#playThrough();
    yield this.#lastShot();
  }

  *#playThrough(): Iterable<Shot> {
    if (this.script.opening === "") this.#follow(this.lab.cue("story", this.#options));
    this.lab.setPacing(true);
    this.#follow(this.lab.cue("play", this.#options));
    yield* this.#shotsUntilPause();
    // Playback pauses at a violation, and goes on once that has been read. Any other pause lasts.
    while (!this.#isAtEnd) {
      const { event, at_us } = this.lab.cursor();
      if (!this.#caption.verdict) return;
      yield* this.#take(this.#readingMs());
      this.#follow(this.lab.cue("resume", this.#options));
      yield* this.#shotsUntilPause();
      if (this.lab.cursor().event === event && this.lab.cursor().at_us === at_us) return;
    }
  }

  *#performSteps(): Iterable<Shot> {
    this.#follow(this.lab.cue("picture", this.#options));
    yield* this.#take(this.#readingMs());
    this.#follow(this.lab.present("play", this.#options));
    yield* this.#shotsUntilPause();
  }

  *#walk(): Iterable<Shot> {
    const stops = this.lab.walkthrough()?.stops_us.length ?? 0;
    for (let stop = 0; stop < stops && !this.#isAtEnd; stop++) {
      unwrap(this.lab.goToStop(stop));
      this.#caption = { text: this.lab.walkthrough()?.text ?? "", at_us: null };
      if (stop === stops - 1) return;
      yield* this.#take(this.#readingMs());
      this.#follow(unwrap(this.lab.press({ step: stop }, this.#options)).cued);
      this.#follow(this.lab.cue("hurry", this.#options));
      yield* this.#shotsUntilPause();
    }
  }

  *#shotsUntilPause(): Iterable<Shot> {
    while (this.#isPlaying) {
      yield* this.#take(FRAME_MS);
      for (let ms = 0; ms < FRAME_MS && this.#isPlaying; ms += TICK_MS) this.#tick();
    }
  }

  #tick() {
    const { at_us, speed } = this.lab.cursor();
    const left_us = this.script.to_us - at_us;
    // Slowed playback would come ever closer to the end, and never arrive. A famous failure pauses there by itself.
    const isLast = left_us <= TICK_MS * speed && this.script.result === "";
    if (isLast) this.lab.setPacing(false);
    this.#clock_ms += TICK_MS;
    const limit_us = this.script.result === "" ? this.script.to_us : Infinity;
    this.#follow(this.lab.advance(TICK_MS, limit_us, false, this.#clock_ms));
  }

  get #options() {
    return { clock_ms: this.#clock_ms };
  }

  get #isAtEnd() {
    const { at_us, fraction } = this.lab.cursor();
    return Math.round(at_us + fraction) >= this.script.to_us;
  }

  get #isPlaying() {
    const { playing, busy } = this.lab.cursor();
    // A famous failure's last instant may have more events.
    return (playing || busy) && (this.script.result !== "" || !this.#isAtEnd);
  }

  #follow(cued: Cued | null) {
    if (cued?.caption) this.#caption = cued.caption;
  }

  /** Yields nothing before the script's range. */
  *#take(ms: number): Iterable<Shot> {
    if (this.lab.cursor().at_us + 1 < this.script.from_us) return;
    const shot = this.#shot(this.#isFirst ? Math.max(ms, this.#readingMs()) : ms);
    this.#isFirst = false;
    yield shot;
  }

  #lastShot(): Shot {
    this.#follow(this.lab.cue("pause", this.#options));
    // As in the page, no event's sentence stands beside a famous failure's result.
    if (this.#hasResult) this.#caption = { text: "", at_us: null };
    const shot = this.#shot(0);
    const cards = this.#lastCards(shot);
    const texts = [shot.caption, ...cards.flatMap(({ headline, reason }) => [headline, reason])];
    return { ...shot, cards, ms: readingMs(texts.join("")) + HOLD_MS };
  }

  get #hasResult() {
    return this.script.result !== "" && this.#isAtEnd;
  }

  /** A famous failure's result or a lesson's ending replaces the cards. A played run adds a violation that its caption has left. */
  #lastCards({ cards, caption }: Shot): Card[] {
    if (this.#hasResult) return [{ headline: this.script.result, reason: "", isRed: false }];
    if (hasSteps(this.script)) return this.#endingCards() ?? cards;
    const verdicts = [...this.lab.verdictsOf("first"), ...this.lab.verdictsOf("second")];
    const violation = verdicts.find(({ status }) => status === "violated");
    if (!violation || caption.includes(violation.text)) return cards;
    return [...cards, { headline: "", reason: violation.text, isRed: true }];
  }

  /** Null unless the cursor is at a lesson's ending, and that has a text. */
  #endingCards(): Card[] | null {
    const ending = this.script.kind === "lesson" ? this.lab.story()?.ending : null;
    if (ending?.event !== this.lab.cursor().event || !(ending.verdict || ending.takeaway)) return null;
    return [{ headline: ending.verdict, reason: ending.takeaway, isRed: ending.harm }];
  }

  #shot(ms: number): Shot {
    const { at_us } = this.lab.cursor();
    const picture = (changes: Partial<Look> = {}) => unwrap(this.lab.svg(this.#view, { ...this.#look, ...changes }));
    return { ms, at_us, clock: this.timeText(at_us), cards: this.#cards(), caption: this.#sentences(), picture };
  }

  get #view(): ViewName {
    const walkthrough = this.lab.walkthrough();
    return this.script.view ?? walkthrough?.views[walkthrough.stop] ?? this.lab.story()?.view ?? "cluster";
  }

  /** A chip for a violation would move the picture, so captions and cards tell it. */
  get #look(): Look {
    return { ...this.look, both: true, verdicts_elsewhere: true, callout_elsewhere: this.script.kind === "walkthrough" };
  }

  #cards(): Card[] {
    if (this.lab.kind().name !== "playground") {
      const question = this.script.kind === "lesson" ? this.lab.scenario()?.question : "";
      return question ? [{ headline: "", reason: question, isRed: false }] : [];
    }
    const services = [this.lab.service("first"), this.lab.service("second")].filter((service) => service !== null);
    return services.map(({ headline, reason, harm }) => ({ headline, reason, isRed: harm }));
  }

  /** The caption, and a callout for which the picture has no room. */
  #sentences(): string {
    const { text, at_us } = this.#caption;
    const isOld = at_us !== null && text !== "" && this.lab.cursor().at_us - at_us >= OLD_US;
    const caption = isOld ? `${this.timeText(at_us)}: ${text}` : text;
    const pacing = this.lab.pacing();
    const callout = pacing?.ending ?? pacing?.callout ?? "";
    if (callout !== this.#callout.text) this.#callout = { text: callout, isDrawn: callout === "" || this.#drawsCallout() };
    return this.#callout.isDrawn || caption.includes(callout) ? caption : `${caption} ${callout}`.trim();
  }

  #drawsCallout() {
    return /data-id="(second:)?callout"/.test(unwrap(this.lab.svg(this.#view, { ...this.#look, algorithm: false })));
  }

  #readingMs() {
    const question = this.#isFirst && this.script.kind === "lesson" ? (this.lab.scenario()?.question ?? "") : "";
    return readingMs(this.#caption.text + question);
  }
}

const hasSteps = ({ kind }: Script) => kind === "lesson" || kind === "walkthrough";

const readingMs = (text: string) => Math.min(READING_MS_MAX, Math.max(READING_MS_MIN, text.length * CHARACTER_MS));
