/**
 * `<netsplit-compare>`: the bar above a split stage. Shows both branches, their latest events, their first difference and any
 * postponed action. On small screens it switches between the halves.
 */

import { html } from "lit-html";
import {
  differenceOf,
  eventOf,
  likenessOf,
  linksIn,
  linksOf,
  type Pair,
  pairOf,
  same,
} from "../../app/address/compared-branches.ts";
import { Part } from "../../app/elements/part.ts";
import { currentBranchOf, letterOf } from "../../app/run/branches.ts";
import { dated } from "../../app/run/caption.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { time } from "../../base/words.ts";
import type { Compared, Divergence, EventRow, Lab } from "../../netsplit.js";
import { fragment } from "../../ui/templates.ts";

type Here = { branch: number; event: number; at_us: number };

/** Interval for comparing still identical branches during playback. */
const AGAIN_MS = 1000;
/** Debounce delay for URL updates. */
const WRITE_MS = 500;

/** The cursor position. */
function hereOf(lab: Lab): Here {
  const { branch, event, at_us } = lab.cursor();
  return { branch, event, at_us };
}

export class CompareBar extends Part {
  #sides = h("div", { class: "compare-sides", role: "group", "aria-label": t("Compared branches") });
  #text = h("p", { class: "compare-text" });
  #go = h("button", { type: "button", onclick: () => void this.#jump() });
  #end = h(
    "button",
    { type: "button", class: "quiet", key: "end", onclick: () => this.app.run.comparing?.end() },
    t("End the comparison"),
  );
  #found: Divergence | null = null;
  #likeness = "";
  #pair: Pair | null = null;
  #soughtAt = 0;
  #timer = 0;
  /** An action postponed until the other branch catches up. */
  #waiting: { again: () => void; at: Here; there: number; from_us: number } | null = null;
  #progress = h("progress", { hidden: true, "aria-label": t("The other branch is catching up") });
  #cancel = h("button", { type: "button", hidden: true, onclick: () => this.#stopWaiting(t("Action canceled.")) }, t("Cancel"));

  setUp() {
    this.append(this.#sides, h("div", { class: "compare-first" }, this.#text, this.#progress, this.#cancel, this.#go, this.#end));
    this.on(["branches", "moment", "look"], () => this.#draw(), { slow: true });
    this.on(["branches", "moment"], () => this.#writeSoon(), { slow: true });
    this.#draw();
  }

  #draw() {
    const { lab } = this.app;
    const { comparing } = this.app.run;
    const there = lab?.compared();
    const here = lab && currentBranchOf(lab);
    if (!lab || !comparing || !there || !here) return;
    const side = comparing.stage.parentElement?.dataset.split ?? "here";
    const told = (event?: EventRow | null) => (event ? dated(event.text, event.at_us, lab.cursor().at_us) : "");
    const [latest, latestThere] = [told(lab.recentEvents("story", 1).at(-1)), told(there.latest)];
    const thereFirst = there.branch < here.id;
    comparing.stage.parentElement?.toggleAttribute("data-there-first", thereFirst);
    redraw(this.#sides, [here.id, here.name, there.branch, there.name, latest, latestThere, side], () => {
      const sides = [
        this.#side("here", letterOf(here.id), here.name, latest, side),
        this.#side("there", letterOf(there.branch), there.name, latestThere, side),
      ];
      return thereFirst ? sides.reverse() : sides;
    });
    if (this.#waiting) this.#comeNearer(this.#waiting, there);
    else this.#seek();
  }

  /** Whether an action is postponed. */
  get waits() {
    return this.#waiting !== null;
  }

  /** @param again called when the other branch catches up, unless the user moves the cursor */
  wait(again: () => void) {
    const { lab } = this.app;
    const there = lab?.compared();
    if (!lab || !there) return;
    if (this.#waiting)
      return this.app.caption.say(t('Not applied: another action is already waiting for "{branch}".', { branch: there.name }));
    this.#waiting = { again, at: hereOf(lab), there: there.branch, from_us: there.at_us };
    this.#go.hidden = true;
    this.#progress.hidden = this.#cancel.hidden = false;
    this.app.caption.say(t('Your action will apply to both branches once "{branch}" catches up.', { branch: there.name }));
    this.#draw();
  }

  #comeNearer(
    { again, at, there: awaited, from_us }: { again: () => void; at: Here; there: number; from_us: number },
    there: Compared,
  ) {
    const { lab } = this.app;
    if (!lab) return;
    const now = hereOf(lab);
    if (there.branch !== awaited || now.branch !== at.branch || now.event !== at.event || now.at_us !== at.at_us) {
      this.#stopWaiting(t("Not applied: you moved to another time before the other branch caught up."));
    } else if (there.there) {
      this.#stopWaiting(null);
      again();
    } else {
      this.#text.hidden = false;
      this.#progress.max = Math.max(1, at.at_us - from_us);
      this.#progress.value = Math.max(0, there.at_us - from_us);
      setText(
        this.#text,
        t('"{branch}" is catching up: {at} of {to}.', { branch: there.name, at: time(there.at_us), to: time(at.at_us) }),
      );
    }
  }

  /** @param why the reason for canceling, or null on success */
  #stopWaiting(why: string | null) {
    this.#waiting = null;
    if (document.activeElement === this.#cancel) this.#end.focus();
    this.#progress.hidden = this.#cancel.hidden = true;
    this.#pair = null;
    if (why) this.app.caption.say(why);
    this.#seek();
  }

  #side(side: "here" | "there", letter: string, name: string, latest: string, shown: string) {
    return fragment(html`
      <div class="compare-side" data-side=${side}>
        <button type="button" data-key=${side} aria-pressed=${side === shown} title=${name}
          @click=${() => this.app.run.comparing?.show(side)}><b>${letter}</b><span>${name}</span></button>
        <p class="compare-name" title=${name}><b>${letter}</b> ${name}</p>
        <p class="compare-latest muted" title=${latest}>${latest}</p>
      </div>`);
  }

  /** Looks for the first difference until the result is final. */
  #seek() {
    const pair = pairOf(this.app);
    const known = same(pair, this.#pair);
    const whole = this.#found?.event_a && this.#found.event_b;
    const now = performance.now();
    if (known && (whole || (this.app.run.playing && now - this.#soughtAt < AGAIN_MS))) return;
    this.#pair = pair;
    this.#soughtAt = now;
    this.#found = differenceOf(this.app);
    // The caption already shows this sentence.
    this.#text.hidden = this.#found !== null;
    this.#go.hidden = this.#found === null;
    const likeness = pair ? likenessOf(this.app.run.need(), pair.there) : "";
    const { caption } = this.app;
    // The caption may be from before the other branch caught up.
    if (this.#likeness && caption.current.text === this.#likeness && (this.#found || likeness !== this.#likeness))
      caption.say(this.#found?.text ?? likeness);
    this.#likeness = likeness;
    setText(this.#text, this.#found ? "" : likeness);
    if (this.#found) setText(this.#go, t("Go to the first difference, {at}", { at: time(this.#found.at_us) }));
    this.#go.title = this.#found?.text ?? "";
  }

  async #jump() {
    const { app } = this;
    const { lab } = app;
    const found = this.#found;
    const pair = pairOf(app);
    if (!lab || !found || !pair) return;
    const event = eventOf(pair, found);
    await app.time.seekEvent(event);
    if (app.lab === lab && lab.cursor().event === event) app.caption.say(found.text);
  }

  #writeSoon() {
    if (this.app.run.playing) return;
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => void this.#write(), WRITE_MS);
  }

  async #write() {
    const pair = pairOf(this.app);
    const before = linksIn();
    // Only update a comparison that is already in the URL.
    if (!pair || !before || this.app.run.playing) return;
    const links = await linksOf(this.app);
    if (links && links !== before && this.isConnected && same(pair, pairOf(this.app)))
      this.app.address.enterLink(links, { state: pair });
  }

  tearDown() {
    clearTimeout(this.#timer);
  }
}
customElements.define("netsplit-compare", CompareBar);
