/**
 * `<netsplit-flags>`: a slider on the time bar for each of the reader's actions. The track draws the flags, and the sliders lie over
 * them. The flag that is in hand, has the focus or is invited by a lesson's ending becomes a handle with the action's name.
 */

import { Part } from "../../../app/elements/part.ts";
import { h, setText } from "../../../base/dom.ts";
import { t } from "../../../base/language.ts";
import { exactTime, time } from "../../../base/words.ts";
import type { Movable, TimeBar } from "../../../netsplit.js";
import { type Flag, widthOf } from "../track.ts";
import { timeScale, timeWindow } from "../window.ts";
import { grainOf, rangeOf, roundTo, timeAfterKey } from "./axis.ts";
import { Hand } from "./hand.ts";
import { drawInvitation } from "./invitation.ts";
import { StretchList } from "./list.ts";
import { Picture } from "./picture.ts";
import { type Place, spread } from "./spread.ts";
import { Strip } from "./strip.ts";

/** Pixels that a pressed pointer must move before the flag follows. */
const STILL = 3;
/** The width of a flag's target in pixels, for a mouse and for a finger. */
const TARGET = { fine: 24, coarse: 44 };
/** The width of a handle without its text. */
const HANDLE_FRAME = 40;
/** The greatest share of the track that a handle with the action's name may take. */
const HANDLE_SHARE = 0.45;

const finger = matchMedia("(pointer: coarse)");

const keyOf = ({ ids }: Movable) => ids[0] ?? 0;

/** The number of the last run that has opened from a link. It outlasts the element, which a change of language replaces. */
let linkedRun: number | null = null;

export class Flags extends Part<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "presenter" | "look"> {
  #movables: Movable[] = [];
  #hand: Hand | null = null;
  #sliders = new Map<number, HTMLElement>();
  #places: (Place & { movable: Movable; handle: string | null })[] = [];
  #strip = new Strip();
  #picture: Picture = new Picture((key, event) => this.#grasp(key, event, (us, by) => this.#picture.timeBeside(us, by)));
  #list = new StretchList(() => this.#putDown());
  /** The track's width in pixels. */
  #width = 0;
  /** Ends the pointer's drag. Null without one. */
  #drag: AbortController | null = null;

  setUp() {
    this.parentElement?.prepend(this.#strip.element);
    this.on(["open"], () => this.#release());
    this.on(["open", "branches"], () => this.#read());
    this.on(["moment"], () => this.app.run.playing && this.#putDown());
    this.onWindow("resize", () => this.#hand && this.#list.place());
    this.on(["open", "moment"], () => this.#takeLinked());
    this.#read();
    this.#takeLinked();
  }

  tearDown() {
    this.#release();
  }

  /** A link to a moved run's ending opens with the moved flag in hand. */
  #takeLinked() {
    const { run, lab } = this.app;
    if (!run.hasSharedActions || run.busy || run.n === linkedRun) return;
    linkedRun = run.n;
    const moved = lab?.story()?.ending?.moved;
    if (!moved || run.playing || run.comparing || this.closest("[data-embed], [data-present]")) return;
    // The ending names the first action of the moved press, unless it uses the invitation's words.
    const movable = this.#movables.find(({ name }) => moved.includes(name.replace(/, .*/, ""))) ?? this.#invited;
    if (!movable) return;
    this.#take(movable, { keepsView: true });
    this.#changed();
  }

  /** The action that the lesson's ending invites the reader to move. */
  get #invited() {
    const movable = this.#movables.find(({ invitation }) => invitation !== null);
    const { playing, comparing } = this.app.run;
    return movable && !playing && !comparing && this.app.lab?.story()?.ending ? movable : null;
  }

  #accept(invited: Movable) {
    const window = timeWindow(this.app);
    if (invited.at_us < window.shown.from || invited.at_us > window.shown.to) window.all();
    this.#take(invited);
    this.#changed();
    this.#sliders.get(keyOf(invited))?.focus();
  }

  /** The cluster does not show when things happen, so an invited move leaves it for a view that does. */
  #showTime() {
    const { look, run } = this.app;
    const overTime = run.system?.view_texts.find(({ axis }) => axis === "ahead");
    if (overTime && look.view === "cluster" && !look.viewFixed) look.setView(overTime.id);
  }

  #read() {
    // A movable flag tells how the run ends.
    this.#movables = this.app.look.hidesAnswers ? [] : this.app.actions.movable;
    if (this.#hand && !this.#hand.follow(this.#movables)) this.#release();
    this.#changed();
  }

  /** Asks the time bar to draw its track, which calls `place` and `draw`. */
  #changed() {
    this.dispatchEvent(new Event("flags", { bubbles: true }));
  }

  #take(movable: Movable, { keepsView = false } = {}): Hand {
    if (this.#hand && keyOf(this.#hand.movable) === keyOf(movable)) return this.#hand;
    this.#putDown();
    this.app.time.pause();
    if (movable.invitation !== null && !keepsView) this.#showTime();
    const bar = this.closest("netsplit-time");
    bar?.setAttribute("data-moving", bar.querySelector("netsplit-branches") ? "" : "first");
    // An action's range grows as the run plays on.
    this.#movables = this.app.actions.movable;
    const current = this.#movables.find((each) => keyOf(each) === keyOf(movable)) ?? movable;
    this.#hand = new Hand(this.app, current);
    if (this.app.run.traits.isLive && this.#picture.hasAxis(this.app)) timeWindow(this.app).narrow(current.at_us);
    return this.#hand;
  }

  #putDown() {
    if (!this.#hand) return;
    const slider = this.#list.hasFocus && this.#sliders.get(keyOf(this.#hand.movable));
    this.#hand.keep();
    this.#release();
    if (slider) slider.focus();
    this.#changed();
  }

  /** Empties the hand without keeping its move. */
  #release() {
    this.#endDrag();
    this.#hand?.end();
    this.#hand = null;
    this.#list.remove();
    this.closest("netsplit-time")?.removeAttribute("data-moving");
  }

  // ---- drawing

  followPicture(width: number) {
    this.#picture.share(this.app, this, width);
  }

  /** Places the flags, and returns them with what else the track shows. The strip replaces the run's bands and marks. */
  place(bar: TimeBar, width: number): { bar: TimeBar; flags: Flag[] } {
    this.#width = width;
    const hand = this.#hand;
    // A fault may have pushed its repair.
    if (hand?.isMoving) this.#movables = this.app.actions.movable;
    this.closest("netsplit-time")?.toggleAttribute("data-inviting", this.#invited !== null);
    const { from, to, x } = timeScale(this.app, width);
    const shown = this.#shown().filter(({ at_us }) => from <= at_us && at_us <= to);
    const focused = shown.find((each) => this.#sliders.get(keyOf(each))?.matches(":focus-visible"));
    const raised = focused ?? hand?.movable ?? this.#invited;
    const items = shown.map((movable) => {
      const handle = raised && keyOf(raised) === keyOf(movable) ? this.#handleText(movable) : null;
      return { movable, handle, x: x(movable.at_us), width: handle === null ? null : widthOf(handle, true) + HANDLE_FRAME };
    });
    this.#places = spread(items, width, finger.matches ? TARGET.coarse : TARGET.fine, this.#drag === null);
    const flags = this.#places.map(
      ({ handle, x, left, right }): Flag => ({ x, left, right, label: "", look: handle === null ? "intervention" : null }),
    );
    const isFlagged = (at_us: number) => this.#movables.some((movable) => movable.at_us === at_us);
    const marks = bar.marks.filter(({ shape, at_us }) => shape !== "intervention" || !isFlagged(at_us));
    const overlay = bar.overlay && { ...bar.overlay, curve: [], phases: [] };
    return {
      bar: hand ? { roles: [], partitions: [], commits_us: [], marks: [], overlay } : { ...bar, marks },
      flags: [...flags, ...this.#oldPlace()],
    };
  }

  /** The actions that have a flag, with the one in hand at the pointer. Those of a run that is yet to be played have none. */
  #shown(): Movable[] {
    const { run, lab } = this.app;
    if (!lab || run.comparing) return [];
    const { end_us } = lab.cursor();
    const hand = this.#hand;
    return this.#movables.flatMap((movable) => {
      if (hand && keyOf(hand.movable) === keyOf(movable)) return [{ ...movable, at_us: hand.at_us }];
      return hand || movable.at_us <= end_us || movable.was_us !== null ? [movable] : [];
    });
  }

  #handleText(movable: Movable) {
    const isHeld = this.#hand && keyOf(this.#hand.movable) === keyOf(movable);
    const [long, short] = isHeld ? [`${movable.name} · ${time(movable.at_us)}`, time(movable.at_us)] : [movable.name, t("Drag")];
    return widthOf(long, true) + HANDLE_FRAME <= this.#width * HANDLE_SHARE ? long : short;
  }

  #oldPlace(): Flag[] {
    const was_us = this.#hand?.was_us ?? null;
    const { from, to, x } = timeScale(this.app, this.#width);
    if (was_us === null || was_us < from || was_us > to) return [];
    const label = t("was {time}", { time: exactTime(roundTo(was_us, grainOf(this.app))) });
    return [{ x: x(was_us), left: x(was_us) - 6, right: x(was_us) + 6, label, look: "was" }];
  }

  /** Lays the sliders over the flags in the drawn track. */
  draw() {
    const keys = new Set(this.#places.map(({ movable }) => keyOf(movable)));
    for (const [key, slider] of this.#sliders) {
      if (keys.has(key)) continue;
      if (slider === document.activeElement) this.parentElement?.querySelector("input")?.focus();
      this.#sliders.delete(key);
      slider.remove();
    }
    const verdict = this.#hand || keys.size === 0 ? undefined : this.app.lab?.story()?.ending?.verdict;
    for (const { movable, handle, x, target } of this.#places) {
      const slider = this.#sliders.get(keyOf(movable)) ?? this.#add(keyOf(movable));
      slider.style.left = `${target.left}px`;
      slider.style.width = `${target.right - target.left}px`;
      slider.style.setProperty("--pole", `${x - target.left}px`);
      slider.classList.toggle("handle", handle !== null);
      setText(slider, handle ?? "");
      this.#describe(slider, movable, verdict);
    }
    this.#picture.drawGrips(this.#movables);
    this.#hand?.sampleVisible();
    const invitation = !this.#hand && document.querySelector("netsplit-invitation");
    if (invitation) drawInvitation(invitation, this.#invited, (movable) => this.#accept(movable));
    this.#strip.draw(this.#hand, this.app.lab?.cursor().at_us ?? 0, timeScale(this.app, this.#width).x);
    if (this.#hand) this.#list.draw(this.#hand);
  }

  #describe(slider: HTMLElement, movable: Movable, verdict: string | undefined) {
    const { from, to } = rangeOf(this.app, movable);
    const hand = this.#hand && keyOf(this.#hand.movable) === keyOf(movable) ? this.#hand : null;
    const outcome = this.#hand ? hand?.outcome?.name : verdict;
    const action = movable.missed ? t("{action} (does not apply)", { action: movable.name }) : movable.name;
    const values = {
      "aria-label": movable.name,
      "aria-valuemin": Math.min(from, movable.at_us),
      "aria-valuemax": Math.max(to, movable.at_us),
      "aria-valuenow": movable.at_us,
      "aria-valuetext": [time(movable.at_us), outcome].filter(Boolean).join(", "),
      "aria-description": hand ? "" : t("Drag to move: {action}", { action }),
    };
    for (const [name, value] of Object.entries(values))
      if (slider.getAttribute(name) !== String(value)) slider.setAttribute(name, String(value));
  }

  /** Sliders stay in the order in which the actions were taken, because moving an element would take its focus. */
  #add(key: number) {
    const slider = h("div", {
      role: "slider",
      tabindex: 0,
      onpointerdown: (event: PointerEvent) => this.#grasp(key, event, (us, by) => this.#timeBeside(us, by)),
      onkeydown: (event: KeyboardEvent) => this.#press(this.#find(key), event),
      onfocus: () => queueMicrotask(() => this.#changed()),
      onblur: () => queueMicrotask(() => this.#left(key)),
    });
    const later = Math.min(...[...this.#sliders.keys()].filter((other) => other > key));
    this.insertBefore(slider, this.#sliders.get(later) ?? null);
    this.#sliders.set(key, slider);
    return slider;
  }

  // ---- pointer and keys

  /** A move stays when its flag loses the focus. */
  #left(key: number) {
    if (!this.isConnected) return;
    if (this.#hand && keyOf(this.#hand.movable) === key && !this.#drag) this.#hand.keep();
    this.#changed();
  }

  #find(key: number) {
    return this.#movables.find((each) => keyOf(each) === key);
  }

  /** The time that lies this many of the pointer's pixels right of another on the track. */
  #timeBeside(us: number, pixels: number) {
    const { x, at } = timeScale(this.app, this.#width);
    return at(x(us) + (pixels * this.#width) / this.getBoundingClientRect().width);
  }

  #grasp(key: number, down: PointerEvent, timeBeside: (us: number, pixels: number) => number) {
    const [movable, slider] = [this.#find(key), this.#sliders.get(key)];
    if (!movable || !slider || down.button !== 0 || this.#drag) return;
    const hand = this.#take(movable);
    const start_us = hand.at_us;
    let isDragged = false;
    this.#drag = new AbortController();
    const listen = (type: "pointermove" | "pointerup" | "pointercancel", run: (event: PointerEvent) => void) =>
      addEventListener(type, (event) => event.pointerId === down.pointerId && run(event), { signal: this.#drag?.signal });
    listen("pointermove", ({ clientX }) => {
      const by = clientX - down.clientX;
      isDragged ||= Math.abs(by) > STILL;
      if (isDragged) hand.moveTo(Math.abs(by) < 1 ? start_us : roundTo(timeBeside(start_us, by), grainOf(this.app)));
    });
    listen("pointerup", () => this.#endDrag(() => hand.keep()));
    listen("pointercancel", () => this.#endDrag(() => hand.cancel()));
    slider.setPointerCapture(down.pointerId);
    // A touch gives no focus by itself.
    slider.focus({ preventScroll: true });
    this.#changed();
  }

  #endDrag(finish?: () => void) {
    this.#drag?.abort();
    this.#drag = null;
    if (!finish) return;
    finish();
    this.#changed();
  }

  #press(movable: Movable | undefined, event: KeyboardEvent) {
    if (!movable) return;
    const { key, ctrlKey, metaKey, altKey } = event;
    const hand = this.#hand;
    if (/^(Shift|Control|Meta|Alt)$/.test(key)) return;
    const isOwn = /^Page/.test(key) ? !this.app.presenter.takesPageKeys : /^(Arrow|Home|End|Enter|Escape)/.test(key);
    // Any other command, such as a clicker's, applies to the run as it is shown.
    if (ctrlKey || metaKey || altKey || !isOwn) return hand?.keep();
    if (key === "Escape" && !hand) return;
    event.preventDefault();
    if (key === "Escape") return hand?.isMoving || this.#drag ? this.#endDrag(() => hand?.cancel()) : this.#putDown();
    const taken = this.#take(movable);
    if (key === "Enter") taken.keep();
    else taken.moveTo(timeAfterKey(this.app, taken, event));
    this.#changed();
  }
}
customElements.define("netsplit-flags", Flags);
