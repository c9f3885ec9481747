/**
 * The visible time range, shared by the time bar and every view with a time axis. Zooming or panning one moves them all.
 *
 * Until the user does so, the range is automatic: all of a short run, the end of a long one, and in a diagram as much as keeps
 * events distinct. It follows the cursor, and widens during fast playback.
 */

import type { App } from "../app/app.ts";
import { type Range, Window } from "../diagram/window.ts";

/** Of a long run so much is shown as takes so long to watch at the scenario's pace, milliseconds. */
const WATCHED_MS = 30_000;
/** A run is long when it is so many times that. */
const LONG = 4;
/** A run without a scenario, microseconds for each millisecond. */
const PACE = 100;
/** The cursor takes at least so long from one end to the other, milliseconds. */
const FOLLOWED_MS = 3000;
/** How much of the window lies before the cursor when it comes anew. */
const BEFORE = 0.85;

const windows: WeakMap<App, TimeWindow> = new WeakMap();

/** Its only one. */
export function timeWindow(app: App): TimeWindow {
  const known = windows.get(app) ?? new TimeWindow(app);
  windows.set(app, known);
  return known;
}

export class TimeWindow extends Window {
  #app;
  /** The length that the user chose, in microseconds, or null for automatic. */
  #chosen: number | null = null;
  /** How long a diagram wants it, as long as there is one. */
  #fitting: number | null = null;
  /** How long it is now; Infinity: all; NaN: not known yet. */
  #length = Infinity;
  /** Where the cursor was: branch and time. */
  #at = "";
  #run = -1;

  constructor(app: App) {
    super();
    this.#app = app;
  }

  get range() {
    return super.range;
  }

  set range(range) {
    const { from, to } = super.range ?? {};
    const { sight } = this.#app.look;
    super.range = range;
    // A view that shows time ahead keeps its span until the user picks another.
    const span = range && (this.#app.look.viewText()?.axis !== "ahead" || this.#chosen !== null) ? range : null;
    if (from === range?.from && to === range?.to && span?.from === sight.span?.[0]) return;
    sight.span = span && [span.from, span.to];
    this.#app.changed("moment");
  }

  /** The furthest moment played, microseconds. */
  get end() {
    return Math.max(1, this.#app.lab?.cursor().end_us ?? 1);
  }

  /** The least that the view shows, microseconds; 0 where it is content with any. */
  get #least() {
    return this.#app.look.viewText()?.least_us ?? 0;
  }

  get whole() {
    return { from: 0, to: Math.max(this.end, this.#least) };
  }

  /** Whether the run is so long that all of it is too much to work with. */
  get isLong() {
    return this.end > LONG * this.#watched;
  }

  /** Whether something of what was played is not in it. */
  get isPart() {
    const { from, to } = this.shown;
    return from > 0 || to < this.end;
  }

  /** What the scenario's pace makes of half a minute, microseconds. */
  get #watched() {
    return WATCHED_MS * (this.#app.run.scenario?.pace ?? PACE);
  }

  /** Another diagram, or another axis of it: what was chosen stays. */
  reset() {
    this.painted = null;
    this.begun = false;
  }

  take(range: Range | null) {
    this.#renew();
    this.#chosen = this.#length = range ? range.to - range.from : Infinity;
    super.take(range ?? this.#all());
  }

  /** Whether the user chose to see the whole run. */
  get isAll() {
    return this.#chosen === Infinity;
  }

  /** It stands by itself again; a diagram that comes then says how much it wants. */
  free() {
    this.#chosen = null;
    this.begun = this.#fitting !== null;
    this.follow();
  }

  /** A diagram has more events than it can show at once. */
  begin(from: number, to: number) {
    this.#renew();
    this.#fitting = Math.max(1, to - from) / BEFORE;
    this.follow();
  }

  /** The diagram is gone. */
  leave() {
    this.#fitting = null;
    this.held = false;
    this.reset();
    this.follow();
  }

  /** Goes along with the run, its cursor and its pace. */
  follow() {
    const { lab } = this.#app;
    if (!lab) return;
    this.#renew();
    if (this.held) return;
    const { at_us, branch, end_us } = lab.cursor();
    const length = this.#fit();
    const { from, to } = this.shown;
    const at = `${branch} ${at_us}`;
    const moved = at !== this.#at;
    const empty = to > end_us + length * (1.01 - BEFORE);
    const left = at_us < from || at_us > to - length * 0.04;
    if (length === Infinity) this.range = this.#all();
    else if (length !== this.#length || (moved && (left || empty)))
      this.range = around(at_us, end_us, length, moved && at_us < from);
    // Another view may see it otherwise.
    else this.range = super.range;
    this.#length = length;
    this.#at = at;
  }

  /** What was chosen of a run is forgotten with it. */
  #renew() {
    const run = this.#app.run.n;
    if (run === this.#run) return;
    this.#run = run;
    this.#chosen = this.#fitting = null;
    this.#length = NaN;
    this.held = false;
  }

  /** How long it is to be. */
  #fit() {
    const { playing, by_event, speed } = this.#app.run.need().cursor();
    const wanted = this.#chosen ?? this.#fitting ?? (this.isLong ? this.#watched : Infinity);
    const length = playing && !by_event ? Math.max(wanted, speed * FOLLOWED_MS) : wanted;
    return length < this.whole.to ? length : Infinity;
  }

  /** All of a run: a short one each view shows in its own way. */
  #all(): Range | null {
    return this.isLong || this.#least > 0 ? this.whole : null;
  }
}

/**
 * @param end nothing was played after it: that takes no more room than it must
 * @param back whether one goes back: then what comes later is of interest
 */
function around(at: number, end: number, length: number, back: boolean): Range {
  const from = Math.max(0, Math.min(at - length * (back ? 1 - BEFORE : BEFORE), end - length * BEFORE));
  return { from, to: from + length };
}

/** Half of the slider's thumb: its track is shorter by as much at both ends. */
const THUMB = 8;

/** @param width of the time bar's track, pixels: where on it a time is, and which time is there */
export function timeScale(app: App, width: number) {
  const { from, to } = timeWindow(app).shown;
  const room = Math.max(1, width - 2 * THUMB);
  return {
    from,
    to,
    thumb: THUMB,
    x: (us: number) => THUMB + ((us - from) / (to - from)) * room,
    at: (x: number) => from + ((x - THUMB) / room) * (to - from),
  };
}
