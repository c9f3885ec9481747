/** Ties the flags to a picture over time: the track takes the picture's axis, and the end of a fault's bar gets a grip. */

import type { Parts } from "../../../app/app.ts";
import { h } from "../../../base/dom.ts";
import { t } from "../../../base/language.ts";
import type { Movable, Target } from "../../../netsplit.js";
import type { Range } from "../../space-time/window.ts";
import type { Stage } from "../../stage/stage.ts";
import { interpolate, isOverTime, type Knot, timeWindow } from "../window.ts";

type App = Parts<"settings" | "run" | "look">;

/** The pixels by which the axis may overhang the track. */
const OVERHANG = 4;
/** The distance of a squeezed axis from the track's ends, in pixels. */
const INSET = 8;
/** The greatest overhang, as a part of the track's width, for which only the ends of the axis are squeezed. */
const FOLDED_MAX = 0.6;
/** The least part of the picture's axis that the track's range must take. A shorter track would be hard to use. */
const SHARE_MIN = 0.3;

/** A time that the picture has marked, in pixels of the stage. */
type Mark = Knot & { y: number };

export class Picture {
  #times: Knot[] = [];
  #repairs: Mark[] = [];
  /** What the marks were read for. */
  #read = "";
  /** The run and view that were found to have no time axis. Reading them again would cost frames. */
  #timeless = "";
  #grips = new Map<number, HTMLElement>();

  constructor(private readonly grasp: (id: number, event: PointerEvent) => void) {}

  get #stage() {
    return document.querySelector<Stage>("#stage");
  }

  /** Gives the track the picture's axis. It lies right below that one as far as there is room. */
  share(app: App, track: HTMLElement, width: number) {
    this.#readMarks(app);
    const window = timeWindow(app);
    const knots = this.#knotsOn(track, width);
    if (JSON.stringify(knots) === JSON.stringify(window.knots)) return;
    window.knots = knots;
    app.changed("moment");
  }

  /** Whether the open view has a time axis. */
  hasAxis(app: App) {
    return marksOf(this.#targets(app), "axis-time", 1).length > 0;
  }

  #targets({ lab, look }: App) {
    const stage = this.#stage;
    if (!lab || !stage || look.diagram !== null || look.viewText()?.axis === "stage") return [];
    return lab.targets(look.view, { ...stage.options(), focus: "time-axis", hover: null });
  }

  #readMarks(app: App) {
    const { lab, look, run, settings } = app;
    const stage = this.#stage;
    if (!lab || !stage || run.comparing) return this.#forget();
    const window = timeWindow(app);
    const hasSpan = Boolean(look.viewport.span ?? lab.lessonSpan(look.view));
    const view = `${run.n} ${look.view}`;
    const slides = !hasSpan && run.traits.isLive && view !== this.#timeless && !run.limits.hasRange;
    if (!hasSpan && !slides) return this.#forget();
    const moment = (run.playing && !slides) || [lab.cursor(), run.previews];
    const key = JSON.stringify([run.n, look.view, window.shown, { ...stage.options(), hover: null }, moment]);
    if (key === this.#read) return;
    this.#read = key;
    const targets = this.#targets(app);
    const times = marksOf(targets, "axis-time", settings.zoom);
    if (times.length === 0 && !isOverTime(app)) this.#timeless = view;
    if (slides) window.adopt(rangeOf(times));
    this.#times = clipped(times, window.shown);
    this.#repairs = this.#times.length > 0 && !run.playing ? marksOf(targets, "axis-repair", settings.zoom) : [];
  }

  #forget() {
    this.#times = this.#repairs = [];
    this.#read = "";
  }

  #knotsOn(track: HTMLElement, width: number): Knot[] | null {
    const [first, last] = [this.#times[0], this.#times.at(-1)];
    if (!first || !last || last.x <= first.x) return null;
    const box = track.getBoundingClientRect();
    // A walkthrough hides the track.
    if (box.width === 0) return null;
    const offset = (this.#stage?.getBoundingClientRect().left ?? 0) - box.left;
    // Presentation mode enlarges the track.
    const below = this.#times.map(({ us, x }) => ({ us, x: ((x + offset) * width) / box.width }));
    return fitted(below, width);
  }

  /** The time that lies this many pixels right of another in the picture. */
  timeBeside(us: number, pixels: number) {
    if (this.#times.length === 0) return us;
    return interpolate(this.#times, "x", "us", interpolate(this.#times, "us", "x", us) + pixels);
  }

  /** Keyboards and screen readers have the flag instead. */
  drawGrips(movables: Movable[]) {
    const unused = new Map(this.#grips);
    for (const { us, x, y } of this.#repairs) {
      const movable = movables.find(({ at_us }) => at_us === us);
      const id = movable?.ids[0];
      if (!movable || id === undefined || us > (this.#times.at(-1)?.us ?? 0)) continue;
      const grip = this.#grips.get(id) ?? this.#addGrip(id);
      grip.title = t("Drag to move: {action}", { action: movable.name });
      grip.style.translate = `${x}px ${y}px`;
      unused.delete(id);
    }
    for (const [id, grip] of unused) {
      grip.remove();
      this.#grips.delete(id);
    }
  }

  #addGrip(id: number) {
    const onpointerdown = (event: PointerEvent) => {
      // The stage would pan, and take the focus from the flag.
      event.stopPropagation();
      event.preventDefault();
      this.grasp(id, event);
    };
    const grip = h("div", { class: "repair-grip", "aria-hidden": "true", onpointerdown });
    this.#stage?.append(grip);
    this.#grips.set(id, grip);
    return grip;
  }
}

/** Fits an axis into a track. An end that overhangs is squeezed to a third, so that the rest keeps its place. */
function fitted(knots: Knot[], width: number): Knot[] {
  const first = knots[0] as Knot;
  const last = knots.at(-1) as Knot;
  const before = first.x < -OVERHANG ? INSET - first.x : 0;
  const after = last.x > width + OVERHANG ? last.x - (width - INSET) : 0;
  const left = first.x + 1.5 * before;
  const right = last.x - 1.5 * after;
  if (before + after > FOLDED_MAX * width || left >= right) {
    const scale = (width - 2 * INSET) / (last.x - first.x);
    return knots.map(({ us, x }) => ({ us, x: INSET + (x - first.x) * scale }));
  }
  const bends = [left, right].filter((x) => first.x < x && x < last.x).map((x) => ({ us: interpolate(knots, "x", "us", x), x }));
  const all = [...knots, ...bends].sort((a, b) => a.us - b.us);
  return all.map(({ us, x }) => {
    const kept = Math.min(Math.max(x, left), right);
    return { us, x: kept + (x - kept) / 3 };
  });
}

function rangeOf(knots: Knot[]): Range | null {
  const first = knots[0];
  const last = knots.at(-1);
  return first && last && first.us < last.us ? { from: first.us, to: last.us } : null;
}

/** The part of an axis that shows a range. Empty unless the axis covers it, to the microsecond. */
function clipped(knots: Knot[], { from, to }: Range): Knot[] {
  const whole = rangeOf(knots);
  if (!whole || whole.from > from + 1 || whole.to < to - 1 || to - from < SHARE_MIN * (whole.to - whole.from)) return [];
  const at = (us: number) => ({ us, x: interpolate(knots, "us", "x", us) });
  return [at(from), ...knots.filter(({ us }) => from + 1 < us && us < to - 1), at(to)];
}

/** The marks of one kind, from `drawing/lanes/marks.rs`. */
function marksOf(targets: Target[], kind: string, zoom: number): Mark[] {
  const own = targets.filter(({ id }) => id.startsWith(`${kind}:`));
  return own.map(({ id, x, y, width, height }) => ({
    us: Number(id.slice(kind.length + 1)),
    x: (x + width / 2) * zoom,
    y: (y + height / 2) * zoom,
  }));
}
