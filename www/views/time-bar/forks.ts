/**
 * `<netsplit-forks>`: marks below the track where other branches fork from the current one, labeled with their letters.
 *
 * Clicking a mark seeks to it, and dragging it scrubs. Marks are not tab stops: B and Shift+B move between forks, and the
 * scrubber's value text names the branches that fork at the cursor.
 */

import { Part } from "../../app/elements/part.ts";
import { branchesOf, letterOf } from "../../app/run/branches.ts";
import { h, redraw, s } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { Branch } from "../../netsplit.js";
import { timeScale } from "./window.ts";

type Fork = {
  /** The number of shared events before the fork. */
  event: number;
  at_us: number;
  branches: Branch[];
};

/** Forks closer than this many pixels share one mark. */
const APART = 22;
/** The same for touch, where marks are wider. */
const APART_TOUCH = 44;
/** Maximum letters per mark. */
const LETTERS_MAX = 3;
/** Drag threshold in pixels. */
const STILL = 6;

const finger = matchMedia("(pointer: coarse)");

class Forks extends Part<"run" | "caption" | "time" | "actions" | "look"> {
  #picture = s("svg", { "aria-hidden": "true" });
  #targets = h("div");
  /** Marks are not redrawn while one is pressed. */
  #pressed = false;
  #forks: Fork[] = [];

  /** Unregisters from the app, which a detached element can no longer look up. */
  #leave = () => {};

  setUp() {
    const { app } = this;
    this.append(this.#picture, this.#targets);
    app.actions.forks = this;
    this.#leave = () => (app.actions.forks = null);
    this.on(["open", "branches"], () => this.#read());
    this.on(["moment"], () => this.#draw(), { slow: true });
    this.onResize(() => this.#draw());
    this.#read();
  }

  #read() {
    const { lab } = this.app;
    this.#forks = lab ? forksOf(branchesOf(lab)) : [];
    this.#draw();
  }

  tearDown() {
    this.#leave();
  }

  #draw() {
    const { event = 0, end_us = 1 } = this.app.lab?.cursor() ?? {};
    const width = this.clientWidth;
    if (width === 0) return;
    const scale = timeScale(this.app, width);
    const x = (us: number) => scale.x(Math.min(us, end_us));
    const apart = finger.matches ? APART_TOUCH : APART;
    const marks: { x: number; forks: Fork[] }[] = [];
    for (const fork of this.#forks) {
      const at = Math.min(fork.at_us, end_us);
      if (at < scale.from || at > scale.to) continue;
      const last = marks.at(-1);
      if (last && x(fork.at_us) - last.x < apart) last.forks.push(fork);
      else marks.push({ x: x(fork.at_us), forks: [fork] });
    }
    const corners = marks.map(({ x, forks }) => ({
      x,
      letters: forks.flatMap(({ branches }) => branches.map(({ id }) => letterOf(id))),
    }));
    redraw(this.#picture, [width, corners], () => corners.map((mark) => corner(mark, width)));
    if (this.#pressed) return;
    // A mark at the cursor gets no button, which would block the thumb.
    const targets = marks.flatMap(({ x, forks }) => {
      const to = forks.find((fork) => fork.event > event) ?? forks.find((fork) => fork.event !== event);
      return to ? [{ x, to: to.event, name: forks.map(sentenceOf).join(" ") }] : [];
    });
    redraw(this.#targets, targets, () => targets.map((target) => this.#target(target)));
  }

  #target({ x, to, name }: { x: number; to: number; name: string }) {
    const button = h("button", {
      type: "button",
      tabindex: -1,
      "aria-label": name,
      title: name,
      onclick: () => void this.#go(to),
      onpointerdown: (down: PointerEvent) => this.#press(down),
    });
    button.style.left = `${Math.round(x)}px`;
    return button;
  }

  /** Dragging from a mark scrubs the time bar beneath it. */
  #press({ clientX: from }: PointerEvent) {
    const ends = new AbortController();
    const { signal } = ends;
    let dragged = false;
    this.#pressed = true;
    const move = ({ clientX }: PointerEvent) => {
      dragged ||= Math.abs(clientX - from) > STILL;
      if (dragged) void this.app.time.seekTime(this.#timeAt(clientX));
    };
    const end = () =>
      // After the click that follows.
      setTimeout(() => {
        ends.abort();
        this.#pressed = false;
        this.#draw();
      });
    addEventListener("pointermove", move, { signal });
    addEventListener("pointerup", end, { signal });
    addEventListener("pointercancel", end, { signal });
    addEventListener("click", (event) => dragged && event.stopPropagation(), { signal, capture: true });
  }

  #timeAt(clientX: number) {
    const { left, width } = this.getBoundingClientRect();
    const { from, to, at } = timeScale(this.app, width);
    return Math.round(Math.max(0, from, Math.min(at(clientX - left), to, this.app.lab?.cursor().end_us ?? 0)));
  }

  /** A sentence naming the branches that fork at the cursor, or empty. */
  here() {
    const event = this.app.lab?.cursor().event;
    const fork = this.#forks.find((each) => each.event === event);
    return fork ? sentenceOf(fork) : "";
  }

  /** Goes to the next or previous fork. */
  async jump(way: 1 | -1) {
    const { app } = this;
    const { lab } = app;
    if (!lab) return;
    const now = lab.cursor().event;
    const to = way > 0 ? this.#forks.find(({ event }) => event > now) : this.#forks.findLast(({ event }) => event < now);
    if (!to) return app.caption.say(way > 0 ? t("This branch has no later fork.") : t("This branch has no earlier fork."));
    await this.#go(to.event);
  }

  /** Seeks to a fork and announces its branches. */
  async #go(event: number) {
    const { app } = this;
    const { lab } = app;
    if (!lab) return;
    await app.time.seekEvent(event);
    if (app.lab === lab && lab.cursor().event === event) app.caption.say(this.here());
  }
}
customElements.define("netsplit-forks", Forks);

function sentenceOf({ branches }: Fork) {
  const names = branches.map(({ id, name }) => `${letterOf(id)} ${t('"{text}"', { text: name })}`);
  return t("{branches} {n|forks|fork} from this branch here.", { n: names.length, branches: names.join(", ") });
}

/** @param width the track's width, to keep the label in view */
function corner({ x, letters }: { x: number; letters: string[] }, width: number) {
  const more = letters.length - LETTERS_MAX;
  const text = more > 0 ? `${letters.slice(0, LETTERS_MAX - 1).join("")}+${more + 1}` : letters.join("");
  const way = x + 12 + 8 * text.length > width ? -1 : 1;
  return s(
    "g",
    { transform: `translate(${x.toFixed(1)} 0)` },
    s("path", { d: `M0 0V8H${5 * way}` }),
    s("text", { x: 7 * way, y: 12, "text-anchor": way > 0 ? "start" : "end" }, text),
  );
}

/** The forks along the current branch's history, in order: branches that left it, and ancestors that it left. */
function forksOf(branches: Branch[]): Fork[] {
  const byId = new Map(branches.map((branch) => [branch.id, branch]));
  /** How much history the current branch shares with each ancestor. */
  const line: Map<number, { event: number; at_us: number }> = new Map();
  let until = { event: Infinity, at_us: Infinity };
  for (
    let branch = branches.find((each) => each.current);
    branch;
    branch = branch.parent === null ? undefined : byId.get(branch.parent)
  ) {
    line.set(branch.id, until);
    if (branch.from_event < until.event) until = { event: branch.from_event, at_us: branch.from_us };
  }
  const forks: Map<number, Fork> = new Map();
  for (const branch of branches) {
    if (branch.current) continue;
    const left = line.get(branch.id) ?? { event: branch.from_event, at_us: branch.from_us };
    const shared = line.get(branch.id) ?? (branch.parent === null ? undefined : line.get(branch.parent));
    // Skip branches that forked from an ancestor after the current one did.
    if (!shared || left.event > shared.event) continue;
    const fork = forks.get(left.event) ?? { ...left, branches: [] };
    fork.branches.push(branch);
    forks.set(left.event, fork);
  }
  return [...forks.values()].sort((a, b) => a.event - b.event);
}
