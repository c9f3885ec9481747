/**
 * The visible time range, shared by the time bar and every view with a time axis. Zooming or panning one moves them all.
 *
 * Until the user does so, the range is automatic: all of a short run, the end of a long one, and in a diagram as much as keeps
 * events distinct. It follows the cursor, and widens during fast playback. A lesson has a fixed range in a system's views over time.
 * A playground's range slides along with such a view.
 */

import type { Parts } from "../../app/app.ts";
import { type Range, Window } from "../space-time/window.ts";

type App = Parts<"run" | "look">;

/** A long run's window covers this much playback time at the scenario's speed. */
const WATCHED_MS = 30_000;
/** A run counts as long at this multiple of `WATCHED_MS`. */
const LONG = 4;
/** The speed of a run without a scenario, in virtual microseconds per millisecond. */
const PACE = 100;
/** Minimum time for the cursor to cross the window. */
const FOLLOWED_MS = 3000;
/** The fraction of the window before the cursor after repositioning. */
const BEFORE = 0.85;
/** A picture of less playback time than this is a close-up. A time bar of that length would lose its flags and outages at once. */
const CLOSE_UP_MS = 8000;

/** A time at which an axis begins, ends or changes its scale, and its place. */
export type Knot = { us: number; x: number };

const windows: WeakMap<App, TimeWindow> = new WeakMap();

/** The app's shared window. */
export function timeWindow(app: App): TimeWindow {
  const known = windows.get(app) ?? new TimeWindow(app);
  windows.set(app, known);
  return known;
}

/** Whether the open view is one of a system's own views over time. */
export const isOverTime = ({ look }: App) => ["time", "ahead"].includes(look.viewText()?.axis ?? "");

export class TimeWindow extends Window {
  #app;
  /** The length that the user chose, in microseconds, or null for automatic. */
  #chosen: number | null = null;
  /** The length that the open diagram prefers, if any. */
  #fitting: number | null = null;
  /** The current length. Infinity means the whole run, and NaN not yet known. */
  #length = Infinity;
  /** The cursor's last time. */
  #at_us = NaN;
  #run = -1;
  /** The run's extent when a flag was taken, or null. */
  #frozen: { whole: Range; end: number } | null = null;
  /** The range that a playground's view last chose for itself. */
  #pictured: { view: string; range: Range } | null = null;
  /** The axis of the picture, in the track's pixels. Null while the track has its own. */
  knots: Knot[] | null = null;
  /** Converts a value of the scrubber, which is linear on any axis. */
  timeOfValue = (value: number) => value;

  constructor(app: App) {
    super();
    this.#app = app;
  }

  get range() {
    return super.range;
  }

  set range(range) {
    const { from, to } = super.range ?? {};
    const { viewport } = this.#app.look;
    super.range = range;
    // Most views keep their own span until the user picks another, takes a flag, or goes back in a playground.
    const isImposed = this.#chosen !== null || this.#frozen !== null || (this.#adopted !== null && !this.#isLive);
    const span = range && (this.#app.look.viewText()?.axis === "time" || isImposed) ? range : null;
    if (from === range?.from && to === range?.to && span?.from === viewport.span?.[0]) return;
    viewport.span = span && [span.from, span.to];
    this.#app.changed("moment");
  }

  /** Holds the axis still, however long the runs are that a moved action leads to. */
  freeze() {
    this.follow();
    this.#frozen = { whole: this.whole, end: this.end };
    this.range = this.shown;
  }

  /** Shortens a playground's frozen range, so that a close-up can show it. The time `at_us` keeps its place on the track. */
  narrow(at_us: number) {
    const { from, to } = this.shown;
    const factor = this.#watched / (to - from);
    if (factor >= 1 || this.#chosen !== null || this.#adopted) return;
    this.range = { from: at_us - (at_us - from) * factor, to: at_us + (to - at_us) * factor };
    this.#length = NaN;
  }

  /** Takes the range that a playground's view has chosen, unless that is a close-up. */
  adopt(range: Range | null) {
    const { look, run } = this.#app;
    const least = (this.#watched * CLOSE_UP_MS) / WATCHED_MS;
    const { at_us, end_us } = run.need().cursor();
    if (range && range.to - range.from >= least && at_us <= range.to) this.#pictured = { view: look.view, range };
    // Between two pictures that suit it, the time bar keeps its length.
    else if (this.#adopted) this.#pictured = { view: look.view, range: around(at_us, end_us, this.#least, false) };
    this.follow();
  }

  get #adopted() {
    const { look, run } = this.#app;
    return this.#pictured?.view === look.view && !run.comparing ? this.#pictured.range : null;
  }

  /** Whether the cursor plays, or waits at the end of the played time. */
  get #isLive() {
    const cursor = this.#app.lab?.cursor();
    return !cursor || (!this.held && (cursor.playing || cursor.at_us >= cursor.end_us));
  }

  unfreeze() {
    this.#frozen = null;
    this.#app.changed("moment");
  }

  /** The furthest moment played, microseconds. */
  get end(): number {
    if (this.#frozen) return this.#frozen.end;
    return Math.max(1, this.#app.run.limits.clamp(this.#app.lab?.cursor().end_us ?? 1));
  }

  /** The view's minimum span in microseconds, or 0 if it has none. */
  get #least() {
    const adopted = this.#adopted;
    return adopted ? adopted.to - adopted.from : (this.#app.look.viewText()?.least_us ?? 0);
  }

  /** The lesson's fixed range in this view, if it has one. An embed's own range comes first. */
  get #fixed(): Range | null {
    const { lab, look, run } = this.#app;
    const span = run.limits.hasRange ? null : lab?.lessonSpan(look.view);
    return span ? { from: span[0], to: span[1] } : null;
  }

  get whole(): Range {
    if (this.#frozen) return this.#frozen.whole;
    const { from_us, to_us } = this.#app.run.limits;
    return (
      this.#fixed ?? { from: from_us, to: to_us < Infinity ? to_us : Math.max(this.end, from_us + Math.max(1, this.#least)) }
    );
  }

  /** Whether the run is too long to show in full by default. */
  get isLong() {
    return this.end > (this.#app.run.traits.isLive ? this.#recent : LONG * this.#watched) && !this.#fixed;
  }

  /** The length of a long run's window. A playground's time bar keeps its outages for longer, unless a view shares its range. */
  get #recent() {
    const { run, look } = this.#app;
    if (!run.traits.isLive) return this.#watched;
    const isShared = look.diagram !== null || look.viewText()?.axis === "time";
    return isShared ? Math.max(this.#watched, this.#least) : LONG * this.#watched;
  }

  /** Whether part of the played time is out of view. */
  get isPart() {
    const { from, to } = this.shown;
    return from > this.whole.from || to < this.end;
  }

  /** Virtual microseconds played in `WATCHED_MS` at the scenario's speed. */
  get #watched() {
    return WATCHED_MS * (this.#app.run.scenario?.pace ?? PACE);
  }

  /** Called when the diagram or its axis changes. Keeps the user's zoom. */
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

  /** Returns to the automatic range, which a diagram may then set. */
  free() {
    this.#chosen = null;
    this.begun = this.#fitting !== null;
    this.follow();
  }

  /** Called by a diagram with more events than it can show at once. */
  begin(from: number, to: number) {
    this.#renew();
    this.#fitting = Math.max(1, to - from) / BEFORE;
    this.follow();
  }

  /** Called when the diagram closes. */
  leave() {
    this.#fitting = null;
    this.held = false;
    this.reset();
    this.follow();
  }

  /** Updates the range for the run, cursor and speed. */
  follow() {
    const { lab } = this.#app;
    if (!lab) return;
    this.#renew();
    if (this.held && this.#adopted) this.range = super.range;
    if (this.held || this.#frozen) return;
    const { at_us, end_us } = lab.cursor();
    const length = this.#fit();
    const { from, to } = this.shown;
    const moved = at_us !== this.#at_us;
    const empty = to > end_us + length * (1.01 - BEFORE);
    const left = at_us < from || at_us > to - length * 0.04;
    if (this.#adopted && this.#isLive && this.#chosen === null) this.range = this.#adopted;
    else if (length === Infinity) this.range = this.#all();
    else if (length !== this.#length || (moved && (left || empty)))
      this.range = around(at_us, end_us, length, moved && at_us < from);
    // Reapply the range, because the view may have changed.
    else this.range = super.range;
    this.#length = length;
    this.#at_us = at_us;
  }

  /** Resets the user's zoom when the run changes. */
  #renew() {
    const run = this.#app.run.n;
    if (run === this.#run) return;
    this.#run = run;
    this.#chosen = this.#fitting = this.#pictured = null;
    this.#length = NaN;
    this.held = false;
  }

  /** Without a lesson, the user's few actions may be the bar's only marks, so only a view over time narrows it. */
  get #staysWhole() {
    const { run, look } = this.#app;
    return !run.scenario?.id && look.diagram === null && !isOverTime(this.#app);
  }

  /** Computes the window's length. */
  #fit() {
    const { playing, by_event, speed } = this.#app.run.need().cursor();
    const usual = this.isLong && !this.#staysWhole ? this.#recent : Infinity;
    const wanted = this.#chosen ?? this.#fitting ?? (this.#adopted ? this.#least : usual);
    const length = playing && !by_event ? Math.max(wanted, speed * FOLLOWED_MS) : wanted;
    return length < this.whole.to - this.whole.from ? length : Infinity;
  }

  /** The whole run's range. Null for a short run, so that each view chooses. */
  #all(): Range | null {
    return this.isLong || this.#fixed || this.#least > 0 || this.#app.run.limits.hasRange ? this.whole : null;
  }
}

/**
 * @param end the end of the played time; space after it is minimized
 * @param back whether the cursor moved backward, which shows more of the time after it
 */
function around(at: number, end: number, length: number, back: boolean): Range {
  const from = Math.max(0, Math.min(at - length * (back ? 1 - BEFORE : BEFORE), end - length * BEFORE));
  return { from, to: from + length };
}

/** Half the thumb's width. The track is inset by this at both ends. */
const THUMB = 8;

/** Converts between times and positions on a track `width` pixels wide. */
export function timeScale(app: App, width: number) {
  const { shown, knots: shared } = timeWindow(app);
  const { from, to } = shown;
  const own = [
    { us: from, x: THUMB },
    { us: to, x: Math.max(THUMB + 1, width - THUMB) },
  ];
  const knots = shared ?? own;
  return {
    from,
    to,
    thumb: THUMB,
    x: (us: number) => interpolate(knots, "us", "x", us),
    at: (x: number) => interpolate(knots, "x", "us", x),
  };
}

export function interpolate(knots: Knot[], given: keyof Knot, wanted: keyof Knot, value: number) {
  const passed = knots.slice(1, -1).filter((knot) => knot[given] <= value).length;
  const [a, b] = knots.slice(passed) as [Knot, Knot];
  return a[wanted] + ((value - a[given]) / (b[given] - a[given])) * (b[wanted] - a[wanted]);
}
