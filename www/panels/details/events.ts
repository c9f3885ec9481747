/**
 * `<netsplit-events>`: the branch's events at three levels of detail, with filter and search. A click seeks. Consecutive similar
 * events of one node are folded into a group.
 *
 * Only the rows around the cursor are rendered, even in an expanded group. A branch may have a million events, so they are read
 * in batches, frame by frame.
 */

import { TabPart } from "../../app/elements/part.ts";
import { type Filter, formatFilter, parseFilter } from "../../app/run/event-filter.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";
import { count, time } from "../../base/words.ts";
import type { EventRow, Lab } from "../../netsplit.js";
import { hasReason } from "../../views/caption/reason.ts";
import { FilterChoice } from "./event-filter-choice.ts";
import { EventFind, marked } from "./event-find.ts";
import { last, Reading, Slices } from "./event-reading.ts";

type Level = EventRow["level"];

/** `from` and `to` are list positions. `first` and `last` are event indices. */
type Entry = {
  from: number;
  to: number;
  first: number;
  last: number;
  start: number;
  /** The rendered events other than the first, from position `start`. */
  shown: number[];
  /** Null unless the entry is a group. */
  open: boolean | null;
};

const levels: () => [Level, string][] = () => [
  ["story", t("Key events")],
  ["protocol", t("Protocol")],
  ["everything", t("Everything")],
];
/** The number of rendered entries (events or groups). */
const WINDOW = 60;
/** Minimum group size. */
const FOLD_MIN = 3;

class Events extends TabPart<"run" | "time" | "look" | "explorer"> {
  #levels = h("div", { class: "levels", role: "group", "aria-label": t("Level of detail") });
  #choice = new FilterChoice((part) => this.#filter(part));
  #find = new EventFind(
    (sought) => this.#filter({ sought }),
    (event) => this.#goTo(event),
  );
  #status = h("p", { class: "muted", role: "status" });
  #clear = h("button", { type: "button", class: "quiet", onclick: () => this.#clearFilter() }, t("Clear the filter"));
  #statusRow = h("div", { class: "row event-status", hidden: true }, this.#status, this.#clear);
  #list = h("ol", { class: "events" });
  #read = new Reading("", "story", parseFilter(""), new Set(), new Set());
  /** Run, branch and level of what was read. */
  #among = "";
  #slices = new Slices();
  /** Maps each expanded group's first event to its first rendered row. Null follows the cursor. */
  #unfolded: Map<number, number | null> = new Map();
  /** The rendered rows, by event index. */
  #rows: Map<number, EventRow> = new Map();
  /** The animation frame that continues reading. At most one is pending. */
  #frame = 0;
  /** First entry of the window; null follows the cursor. */
  #from: number | null = null;
  #event = -1;

  setUp() {
    this.append(
      h("div", { class: "row" }, this.#levels, this.#choice.button),
      this.#choice.element,
      this.#find.element,
      this.#statusRow,
      this.#list,
    );
    this.keep(["look", "branches", "search"], () => this.#draw());
  }

  #draw() {
    const { lab } = this.app;
    if (!lab) return;
    redraw(this.#levels, this.app.look.level, () =>
      levels().map(([level, name]) =>
        h(
          "button",
          {
            type: "button",
            key: level,
            "aria-pressed": String(level === this.app.look.level),
            onclick: () => this.#choose(level),
          },
          name,
        ),
      ),
    );
    const cursor = lab.cursor();
    if (cursor.event !== this.#event) {
      this.#from = null;
      for (const first of this.#unfolded.keys()) this.#unfolded.set(first, null);
    }
    this.#event = cursor.event;
    const filter = parseFilter(this.app.look.filter);
    const sought = filter.sought.toLowerCase();
    const among = JSON.stringify([this.app.run.branchKey, this.app.look.level]);
    const of = JSON.stringify([among, filter.nodes, filter.kinds]);
    const shorter = this.#read.upTo > lab.eventCount();
    if (this.#read.of !== of || shorter) {
      const clients = this.app.run.system?.nodes.filter(({ client }) => client).map(({ id }) => id);
      // Keep the known kinds when only the filter changes, so that its options do not move.
      const occurring = among === this.#among && !shorter ? this.#read.occurring : new Set<string>();
      this.#read = new Reading(of, this.app.look.level, filter, new Set(clients), occurring);
      this.#among = among;
      this.#rows.clear();
    }
    const read = this.#read;
    this.#slices.begin();
    const complete = this.#readOn(lab);
    const previewed = this.#find.preview;
    const searched = this.#find.draw(lab, this.#slices, read, filter.sought, cursor.event - 1);
    this.#choice.draw(this.app, filter, read.occurring);
    // The cursor counts executed events, so the latest has index `cursor.event - 1`.
    const now = last(read.found, cursor.event - 1);
    const { preview } = this.#find;
    if (preview !== null && preview !== previewed) this.#unfold(preview);
    const center = preview === null ? now : last(read.found, preview);
    const at = center < 0 ? -1 : last(read.entries, center);
    const length = read.entries.length;
    const from = this.#from ?? Math.max(0, Math.min(at - WINDOW / 2, length - WINDOW));
    const to = Math.min(from + WINDOW, length);
    const drawn = redraw(
      this.#list,
      [of, from, to, length > to, read.end(to - 1), now, preview, sought, [...this.#unfolded]],
      () => {
        const entries = Array.from({ length: to - from }, (_, n) => this.#entryAt(from + n, center));
        this.#fetch(
          lab,
          entries.flatMap(({ first, shown, last }) => [first, ...shown, last]),
        );
        return [
          from > 0 && this.#more("earlier", t("Earlier events"), () => (this.#from = Math.max(0, from - WINDOW))),
          ...entries.flatMap((entry) => this.#entry(entry, now, sought)),
          to < length && this.#more("later", t("Later events"), () => (this.#from = from + WINDOW)),
        ];
      },
    );
    this.#tell(lab, complete, searched && sought !== "" ? filter.sought : "");
    // Do not scroll the filter out of view while the user edits it.
    if (drawn && this.#from === null && !this.#choice.isOpen) this.#showCurrent();
    if (!complete || !searched) this.#goOn();
  }

  #goOn() {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestFrame(() => {
      this.#frame = 0;
      if (this.isConnected) this.#draw();
    });
  }

  #showCurrent() {
    this.#list.querySelector(this.#find.preview === null ? "[aria-current]" : ".previewed")?.scrollIntoView({ block: "nearest" });
  }

  /**
   * @param complete whether all events are read
   * @param sought the text of a completed search
   */
  #tell(lab: Lab, complete: boolean, sought: string) {
    const { found, hidden, upTo } = this.#read;
    const none = sought !== "" && this.#find.found === 0;
    this.#clear.hidden = !complete || hidden === 0;
    if (!complete)
      setText(this.#status, t("Reading events: {read} of {all}.", { read: count(upTo), all: count(lab.eventCount()) }));
    else if (none && hidden > 0)
      setText(this.#status, t("No event matches {sought}; {n} {n|is|are} hidden by the filter.", { sought, n: hidden }));
    else if (hidden > 0) setText(this.#status, t("{n} hidden by the filter.", { n: hidden }));
    else if (found.length === 0) setText(this.#status, t("Nothing has happened yet."));
    else setText(this.#status, none ? t("No event matches {sought}.", { sought }) : "");
    this.#statusRow.hidden = this.#status.textContent === "";
  }

  #choose(level: Level) {
    this.app.look.setLevel(level);
    this.#from = null;
    this.#draw();
  }

  /** @param part the changed filter fields */
  #filter(part: Partial<Filter>) {
    this.app.look.filter = formatFilter({ ...parseFilter(this.app.look.filter), ...part });
    this.app.changed("look");
    this.#from = null;
    this.#draw();
  }

  #clearFilter() {
    this.#filter({ nodes: [], kinds: [] });
    this.#choice.button.focus();
  }

  /** Opens the fold that hides an event. */
  #unfold(event: number) {
    const { found, entries } = this.#read;
    const at = last(found, event);
    const entry = last(entries, at);
    const first = entries[entry] ?? at;
    if (first < at && this.#read.end(entry) - first >= FOLD_MIN) this.#unfolded.set(found[first] ?? 0, null);
  }

  async #goTo(event: number) {
    this.#unfold(event);
    this.#from = null;
    await this.app.time.lookUp(event + 1);
    if (!this.isConnected) return;
    this.#draw();
    this.#showCurrent();
  }

  /**
   * Continues reading within the time budget.
   * @returns whether all events are read
   */
  #readOn(lab: Lab): boolean {
    const total = lab.eventCount();
    while (this.#read.upTo < total && !this.#slices.over) {
      const to = this.#slices.end(this.#read.upTo, total);
      this.#read.add(this.#slices.read(lab, this.#read.upTo, to), to);
    }
    return this.#read.upTo >= total;
  }

  /**
   * Fetches missing rows, batching adjacent ones.
   * @param wanted event indices
   */
  #fetch(lab: Lab, wanted: number[]) {
    const before = this.#rows;
    this.#rows = new Map(
      wanted.flatMap((n) => {
        const row = before.get(n);
        return row ? [[n, row]] : [];
      }),
    );
    const missing = [...new Set(wanted)].filter((n) => !this.#rows.has(n)).sort((a, b) => a - b);
    for (let at = 0; at < missing.length; ) {
      const from = missing[at] ?? 0;
      let to = from + 1;
      for (at += 1; missing[at] === to; at += 1) to += 1;
      for (const row of lab.events(from, to)) this.#rows.set(row.n, row);
    }
  }

  /** @param now position of the event at the cursor */
  #entryAt(entry: number, now: number): Entry {
    const { found, entries } = this.#read;
    const [from, to] = [entries[entry] ?? 0, this.#read.end(entry)];
    const [first, last] = [found[from] ?? 0, found[to - 1] ?? 0];
    if (to - from < FOLD_MIN) return { from, to, first, last, start: from + 1, shown: found.slice(from + 1, to), open: null };
    if (!this.#unfolded.has(first)) return { from, to, first, last, start: to, shown: [], open: false };
    // The first event is shown above the group's toggle.
    const chosen = this.#unfolded.get(first) ?? (from < now && now < to ? now - WINDOW / 2 : 0);
    const start = Math.max(from + 1, Math.min(chosen, to - WINDOW));
    return { from, to, first, last, start, shown: found.slice(start, Math.min(to, start + WINDOW)), open: true };
  }

  /**
   * @param now position of the event at the cursor
   * @param sought in lower case
   */
  #entry({ from, to, first, last, start, shown, open }: Entry, now: number, sought: string) {
    const row = (n: number, at: number) => {
      const row = this.#rows.get(n);
      return row ? [this.#row(row, at === now, at > now, sought)] : [];
    };
    const head = row(first, from);
    const rest = shown.flatMap((n, k) => row(n, start + k));
    if (open === null) return [...head, ...rest];
    // A collapsed group is marked as current if it contains the cursor.
    if (!open && from < now && now < to) head[0]?.setAttribute("aria-current", "true");
    const toggle = () => {
      if (!this.#unfolded.delete(first)) this.#unfolded.set(first, null);
      this.#draw();
    };
    const label = t("and {n} more like it, until {time}", {
      n: to - from - 1,
      time: time(this.#rows.get(last)?.at_us ?? 0),
    });
    const fold = h("button", { type: "button", key: `fold ${first}`, "aria-expanded": String(open), onclick: toggle }, label);
    return [
      ...head,
      h("li", { class: from > now ? "fold future" : "fold" }, fold),
      open &&
        start > from + 1 &&
        this.#more(`earlier ${first}`, t("Earlier events"), () => this.#unfolded.set(first, Math.max(from + 1, start - WINDOW))),
      ...rest,
      open &&
        start + shown.length < to &&
        this.#more(`later ${first}`, t("Later events"), () => this.#unfolded.set(first, start + WINDOW)),
    ];
  }

  /** @param sought in lower case */
  #row(row: EventRow, now: boolean, future: boolean, sought: string) {
    return h(
      "li",
      { class: future ? "future" : "", "aria-current": now ? "true" : null },
      h(
        "button",
        {
          type: "button",
          class: row.n === this.#find.preview ? "event previewed" : "event",
          key: row.id,
          onclick: () => {
            this.app.look.selectMessageOf(row.n);
            void this.app.time.lookUp(row.n + 1);
          },
        },
        h("span", { class: "muted" }, time(row.at_us)),
        " ",
        ...marked(this.app.explorer.listed(row), sought),
      ),
      now &&
        hasReason(row) &&
        h(
          "button",
          { type: "button", class: "why", key: `why ${row.id}`, onclick: () => this.app.look.explainEvent(row) },
          t("Why?"),
        ),
    );
  }

  #more(key: string, label: string, move: () => unknown) {
    const go = () => {
      move();
      this.#draw();
    };
    return h("li", { class: "more" }, h("button", { type: "button", key, onclick: go }, label));
  }
}
customElements.define("netsplit-events", Events);
