/**
 * Draws the time bar's track. Leaders and lock holders are bands in their hues, stacked where they coincide, and outages cover them.
 * Their labels stand inside the track. Partitions, faults and violations stand above it, and have hints instead of labels.
 * A system may add phases as bands, which no outage covers, and moments and a curve. The labels of moments, of a curve and of the
 * phases beneath it use the free room between the marks.
 */

import type { OpenRun } from "../../app/run/run.ts";
import { s } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { Mark, Outage, TimeBar } from "../../netsplit.js";

/** A horizontal range in pixels. */
export type Extent = { left: number; right: number };
/**
 * The flag of a movable action, or of its old place. It may stand beside `x`, the place of its time.
 * Without a `look` it only takes room, for a handle. Only an old place has a label.
 */
export type Flag = Extent & { x: number; label: string; look: "intervention" | "was" | null };
/** The text for a pointer that rests on a part of the track, or of the marks above it. */
export type Hint = Extent & { isAbove: boolean; text: string };
type Band = Extent & { kind: string; hue: number | null; labels: string[] };
/** A piece of a band that shares the track's height with `lanes - 1` others. It is pale above one of its own hue. An outage may cover it. */
type Piece = Extent & { lane: number; lanes: number; isPale: boolean; isCovered: boolean };
/** A vertical range in pixels. */
type Strip = { top: number; height: number };
/** The visible time range in microseconds, and the position of a time. */
export type Scale = { from: number; to: number; x: (us: number) => number };

export const TOP = 18;
const HEIGHT = 14;
/** The height of the bands if a curve shares the track with them. */
const THIN = 5;
/** The place of a band that an outage covers, and of an outage if a curve or a phase takes the track. */
const BELOW = { top: TOP + HEIGHT + 1, height: 3 };
const GAP = 4;
export const MARK_RADIUS = 6;
/** The greatest number of labels whose widths are kept. */
const WIDTHS_MAX = 2000;
/** If space is short, earlier shapes win. */
const PRIORITY = ["violation", "difference", "intervention", "fault"];

const PATHS = {
  epoch: "M-7 4H7v8H-7Z",
  commit: "M0 5V11",
  fault: "M-4 4 4 12M4 4-4 12",
  violation: "M-2.5 2h5l3.5 3.5v5l-3.5 3.5h-5l-3.5-3.5v-5Z",
  difference: "M0 3l5 5-5 5-5-5Z",
  intervention: "M-1 14V2h7l-2 3 2 3h-6V14Z",
};

export const shape = (name: Mark["shape"], x = 0, y = 0, look: string = name) =>
  s("g", { class: look, transform: `translate(${x.toFixed(1)} ${y})` }, s("path", { d: PATHS[name] }));

/** The meaning of each shape, for legends. */
export const timeMarks = (run: OpenRun): [Mark["shape"], string][] => [
  ["epoch", run.term("mark.epoch") ?? t("leader or lock holder")],
  ["commit", run.term("mark.commit") ?? t("commit")],
  ["fault", t("fault")],
  ["violation", t("violation")],
  ["difference", t("first difference")],
  ["intervention", t("your action")],
];

/**
 * @param scale its `to` is no later than the end of the branch
 * @param lift the pixels between the track and the marks, for a curve
 * @param flags they get their room before all marks
 */
export function track(bar: TimeBar, scale: Scale, width: number, lift: number, flags: Flag[], outages: Outage[]) {
  const { from, to, x } = scale;
  const hasCurve = Boolean(bar.overlay?.curve_label);
  const bandHeight = hasCurve && lift === 0 ? THIN : HEIGHT;
  const bandStrip = { top: TOP + HEIGHT - bandHeight, height: bandHeight };
  const curve = drawCurve(bar.overlay?.curve ?? [], scale, { top: TOP - lift, height: bandStrip.top - TOP + lift });
  const visible = (us: number) => us >= from && us <= to;
  const clip = (start: number, end: number | null): Extent[] => {
    if (start > to || (end ?? to) < from) return [];
    const left = Math.round(x(Math.max(start, from)));
    return [{ left, right: Math.max(left + 1, Math.round(x(Math.min(end ?? to, to)))) }];
  };
  const row = new Row(width, 12 - lift);
  const all = PRIORITY.flatMap((name) => bar.marks.filter((mark) => mark.shape === name && visible(mark.at_us))).map((mark) => ({
    ...mark,
    x: x(mark.at_us),
    left: x(mark.at_us) - MARK_RADIUS,
    right: x(mark.at_us) + MARK_RADIUS,
  }));
  const placed = flags.flatMap((flag) => (flag.look === "was" ? row.takeBeside(flag, flags) : row.take(flag) ? [flag] : []));
  const isApart = (mark: { x: number }, before?: { x: number }) => !before || mark.x - before.x >= 2 * MARK_RADIUS;
  const marks = all.flatMap((mark, n) =>
    row.takeBeside(mark, mark.shape === "violation" && isApart(mark, all[n - 1]) ? flags : []),
  );
  const partitions = bar.partitions.flatMap(([start, end]) => clip(start, end));
  const phases = bar.overlay?.phases ?? [];
  const moments = phases.filter((phase) => phase.hue === null && phase.to_us === phase.from_us);
  const bands = [
    ...bar.roles.map((role) => ({ ...role, kind: "epoch" })),
    ...phases.filter((phase) => !moments.includes(phase)).map((phase) => ({ ...phase, kind: "phase" })),
  ]
    .sort((a, b) => a.from_us - b.from_us)
    .flatMap((role) => clip(role.from_us, role.to_us).map((extent) => ({ ...role, ...extent })))
    // A long run has many bands within one pixel. The first stands for all.
    .filter((band, n, bands) => band.right - band.left > 1 || bands[n - 1]?.left !== band.left);
  const commits = new Set(bar.commits_us.filter(visible).map((us) => Math.round(x(us))));
  const gaps = outages.flatMap((outage) => clip(outage.from_us, outage.to_us).map((extent) => ({ ...outage, ...extent })));
  const meetsPhase = (gap: Extent) =>
    bands.some((band) => band.kind === "phase" && band.left < gap.right && gap.left < band.right);
  const covers = hasCurve ? [] : gaps.filter((gap) => !meetsPhase(gap));
  const labelAt = (mark: (typeof marks)[number]) => {
    const near = all.filter((other) => other.shape === mark.shape && Math.abs(other.x - mark.x) < 2 * MARK_RADIUS);
    return near.length > 1 ? `${mark.label} (+${near.length - 1})` : mark.label;
  };
  const isEmpty = bands.length === 0 && !curve && covers.length === 0;
  const shapes = [
    ...clip(0, null).map(({ left, right }) =>
      s("rect", { class: "played", x: left, y: TOP, width: right - left, height: HEIGHT }),
    ),
    ...(curve ? [curve.path] : []),
    ...placed.flatMap((flag) => (flag.look ? drawMark("intervention", flag, lift, flag.look) : [])),
    ...marks.flatMap((mark) => drawMark(mark.shape, mark, lift)),
    ...moments.filter(({ from_us }) => visible(from_us)).flatMap(({ from_us, labels }) => row.flag(x(from_us), from_us, labels)),
    ...partitions.flatMap((extent) => [
      s("path", { class: "partition", d: `M${extent.left} ${TOP + HEIGHT}V${TOP - 2 - lift}H${extent.right}V${TOP + HEIGHT}` }),
      ...(isEmpty ? labelInside([extent], [t("partition")], "") : []),
    ]),
    // The track has no bands while a flag is in hand.
    ...placed.flatMap((flag) => (flag.look === "was" ? row.beside(flag, flag.label, flag.look) : [])),
    ...(curve && bar.overlay ? row.over(curve, [bar.overlay.curve_label], "") : []),
    ...drawBands(stack(bands, covers), bandStrip, hasCurve ? row : null),
    ...(commits.size > 0
      ? [s("path", { class: "commit", d: [...commits].map((at) => `M${at} ${TOP + HEIGHT + 1}v4`).join("") })]
      : []),
    ...gaps.map((outage) => drawOutage(outage, covers.includes(outage))),
  ];
  const hints = [
    ...marks.map((mark) => hintAt(mark, true, labelAt(mark))),
    ...partitions.map((extent) => hintAt(extent, true, t("partition"))),
    ...[...gaps, ...bands].map((band) => hintAt(band, false, band.labels[0])),
  ];
  return { shapes, hints };
}

const hintAt = ({ left, right }: Extent, isAbove: boolean, text = ""): Hint => ({ left, right, isAbove, text });

function drawOutage(outage: Outage & Extent, isInTrack: boolean) {
  const { top, height } = isInTrack ? { top: TOP, height: HEIGHT } : BELOW;
  return s(
    "g",
    { class: "outage", "data-state": outage.state, "data-harm": outage.harm },
    s("rect", { x: outage.left, y: top, width: Math.max(2, outage.right - outage.left), height }),
    isInTrack ? labelInside([outage], outage.labels, "") : [],
  );
}

/** A mark that stands beside its time has a line to it. */
function drawMark(name: Mark["shape"], { x, left, right }: Extent & { x: number }, lift: number, look: string = name) {
  const center = (left + right) / 2;
  const isAside = Math.abs(center - x) >= 1;
  const line = isAside ? [s("path", { class: "aside", d: `M${center} ${14 - lift}V${TOP - 2}H${x}V${TOP + 2}` })] : [];
  return [...line, shape(name, center, -lift, look)];
}

/** Writes the first label that fits into one of these parts of the track. */
function labelInside(rooms: Extent[], labels: string[], kind: string) {
  for (const label of labels) {
    const room = rooms.find(({ left, right }) => widthOf(label) + 2 * GAP <= right - left);
    if (room) return [s("text", { class: kind, x: room.left + GAP, y: TOP + 11 }, label)];
  }
  return [];
}

/** The area under the visible part of a curve, from its first rise. Null if the curve is zero there. */
function drawCurve(points: [number, number][], { from, to, x }: Scale, { top, height }: Strip) {
  const shown = points.filter(([at], n) => at <= to && (points[n + 1]?.[0] ?? Infinity) > from);
  const rise = shown.find(([, value]) => value > 0);
  if (!rise) return null;
  const most = Math.max(...points.map(([, value]) => value));
  const place = (us: number) => Math.round(x(Math.max(us, from)));
  const [left, right, base] = [place(rise[0]), place(to), top + height];
  const steps = shown
    .slice(shown.indexOf(rise))
    .map(([at, value]) => `H${place(at)}V${Math.round(base - (height * value) / most)}`);
  return { left, right, path: s("path", { class: "curve", d: `M${left} ${base}${steps.join("")}H${right}V${base}` }) };
}

/** Splits the bands wherever one of them or an outage starts or ends. They come in the order of their starts. */
function stack(bands: Band[], outages: Extent[]): Map<Band, Piece[]> {
  const pieces = new Map(bands.map((band): [Band, Piece[]] => [band, []]));
  const edges = [...new Set([...bands, ...outages].flatMap(({ left, right }) => [left, right]))].sort((a, b) => a - b);
  const ahead = [...bands].reverse();
  let here: Band[] = [];
  for (const [n, left] of edges.entries()) {
    here = here.filter((band) => left < band.right);
    while (ahead.at(-1)?.left === left) here.unshift(...ahead.splice(-1));
    const isCovered = outages.some((outage) => outage.left <= left && left < outage.right);
    const place = { left, right: edges[n + 1] ?? left, lanes: here.length, isCovered };
    for (const [lane, band] of here.entries())
      pieces.get(band)?.push({ ...place, lane, isPale: here[lane + 1]?.hue === band.hue });
  }
  return pieces;
}

/** Bands of one kind and hue share a path. A busy lock has a thousand pieces, and an element for each would cost frames. */
function drawBands(bands: Map<Band, Piece[]>, strip: Strip, row: Row | null) {
  const groups = new Map<string, { pieces: Piece[]; labels: SVGElement[] }>();
  for (const [band, pieces] of bands) {
    const look = `${band.kind} hue-${band.hue ?? "none"}`;
    const group = groups.get(look) ?? { pieces: [], labels: [] };
    groups.set(look, group);
    group.pieces.push(...pieces);
    group.labels.push(...labelBand(band, pieces, strip, row));
  }
  return [...groups].map(([look, { pieces, labels }]) => s("g", { class: look }, drawPieces(pieces, strip), labels));
}

/** Two solid pieces of one hue would look like one band that is struck through. */
function drawPieces(pieces: Piece[], strip: Strip) {
  let solid = "";
  let pale = "";
  for (const piece of pieces) {
    if (piece.isPale) pale += outline(piece, strip);
    else solid += outline(piece, strip);
  }
  const path = s("path", { d: solid });
  return pale ? [path, s("path", { d: pale, "fill-opacity": 0.45 })] : [path];
}

function outline({ left, right, lane, lanes, isCovered }: Piece, strip: Strip) {
  const { top, height } = isCovered ? BELOW : strip;
  const step = (height + 1) / lanes;
  return `M${left} ${top + lane * step}H${right}v${Math.max(1, step - 1)}H${left}Z`;
}

/** The label goes inside the band if it fits. Otherwise that of a phase goes into the `row` above it, if there is one. */
function labelBand(band: Band, pieces: Piece[], { height }: Strip, row: Row | null) {
  const rooms = pieces.filter(({ lanes, isCovered }) => lanes === 1 && !isCovered && height === HEIGHT);
  const inside = labelInside(rooms, band.labels, "inside");
  return row && inside.length === 0 && band.kind === "phase" ? row.over(band, band.labels, "above") : inside;
}

/** Hands out the space above the track, first come, first served. */
class Row {
  #taken: Extent[] = [];

  constructor(
    private readonly width: number,
    private readonly baseline: number,
  ) {}

  take({ left, right }: Extent): boolean {
    const free = left >= 0 && right <= this.width && this.#taken.every((other) => right <= other.left || other.right <= left);
    if (free) this.#taken.push({ left, right });
    return free;
  }

  /** Takes a mark's place or, if a flag stands there, the nearest free one beside a flag. */
  takeBeside<T extends Extent>(mark: T, flags: Extent[]): T[] {
    if (this.take(mark)) return [mark];
    if (!flags.some((flag) => flag.left < mark.right && mark.left < flag.right)) return [];
    const width = mark.right - mark.left;
    const moved = flags
      .filter((flag) => flag !== mark)
      .flatMap(({ left, right }) => [right + 2, left - width - 2])
      .sort((a, b) => Math.abs(a - mark.left) - Math.abs(b - mark.left))
      .slice(0, 2)
      .map((left) => ({ ...mark, left, right: left + width }))
      .find((place) => this.take(place));
    return moved ? [moved] : [];
  }

  /** Labels a mark on its right. A label on the left is used only where no other mark could claim it. */
  beside({ left, right }: Extent, label: string, kind: string) {
    const before = left - widthOf(label) - 2 * GAP - 1;
    const crowded = this.#taken.some((other) => other.right <= before && before - other.right < 4 * GAP);
    return this.#write(label, kind, crowded ? [right] : [right, before]);
  }

  /** Writes the first label that finds a place starting within the extent. */
  over({ left, right }: Extent, labels: string[], kind: string) {
    const later = this.#taken.map((other) => other.right + 4 * GAP).filter((at) => at > left && at < right);
    for (const label of labels) {
      const written = this.#write(label, kind, [left, ...later]);
      if (written.length > 0) return written;
    }
    return [];
  }

  /** Marks a moment with a tick, and writes the first label that finds a place on either side of it. */
  flag(at: number, us: number, labels: string[]) {
    const tick = s("path", { class: "moment", d: `M${at} ${this.baseline - 9}V${TOP}` });
    for (const label of labels) {
      const written = this.#write(label, "", [at, at - widthOf(label) - 2 * GAP]);
      written[0]?.setAttribute("data-us", String(us));
      if (written.length > 0) return [tick, ...written];
    }
    return [tick];
  }

  #write(label: string, kind: string, places: number[]) {
    const width = widthOf(label) + 2 * GAP;
    const left = places.find((left) => this.take({ left, right: left + width }));
    return left === undefined ? [] : [s("text", { class: kind, x: left + GAP, y: this.baseline }, label)];
  }
}

const ruler = document.createElement("canvas").getContext("2d");
/** The measured labels. Measuring is slow, and hundreds of bands repeat a few labels in every drawing. */
const widths = new Map<string, number>();

/** The width of a text in the font of `.marks text`. */
export function widthOf(text: string, isBold = false) {
  if (widths.size > WIDTHS_MAX) widths.clear();
  // A width holds only until the typeface has loaded.
  const key = `${document.fonts.size} ${isBold} ${text}`;
  if (ruler && !widths.has(key)) {
    ruler.font = `${isBold ? 600 : 400} 12px Inter, system-ui, sans-serif`;
    widths.set(key, ruler.measureText(text).width);
  }
  return widths.get(key) ?? Infinity;
}
