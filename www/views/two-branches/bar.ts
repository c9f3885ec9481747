/**
 * `<netsplit-compare>`: the bar above a split stage. Shows both branches, their latest events, their first difference and any
 * postponed action. On small screens it switches between the halves.
 */

import { html, nothing, render } from "lit-html";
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
import { redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { time } from "../../base/words.ts";
import type { Compared, Divergence, EventRow, Lab } from "../../netsplit.js";
import { button, fragment } from "../../ui/templates.ts";

type Here = { branch: number; event: number; at_us: number };
/** How far the other branch has caught up. */
type Progress = { text: string; done_us: number; total_us: number };

/** Interval for comparing still identical branches during playback. */
const AGAIN_MS = 1000;
/** Debounce delay for URL updates. */
const WRITE_MS = 500;

/** The cursor position. */
function hereOf(lab: Lab): Here {
  const { branch, event, at_us } = lab.cursor();
  return { branch, event, at_us };
}

export class CompareBar extends Part<"run" | "caption" | "time" | "address"> {
  #sides = Object.assign(document.createElement("div"), {
    className: "compare-sides",
    role: "group",
    ariaLabel: t("Compared branches"),
  });
  #found: Divergence | null = null;
  #likeness = "";
  #pair: Pair | null = null;
  #soughtAt = 0;
  #timer = 0;
  /** An action postponed until the other branch catches up. */
  #waiting: { again: () => void; at: Here; there: number; from_us: number } | null = null;

  setUp() {
    this.#render();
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

  /** @param progress while an action is postponed */
  #render(progress?: Progress) {
    const found = progress ? null : this.#found;
    // The caption already describes a difference, so the bar only links to it.
    const text = found ? "" : (progress?.text ?? this.#likeness);
    render(
      html`
        ${this.#sides}
        <div class="compare-first">
          <p class="compare-text" ?hidden=${found !== null}>${text}</p>
          <progress ?hidden=${!progress} aria-label=${t("The other branch is catching up")}
            max=${progress?.total_us ?? nothing} value=${progress?.done_us ?? nothing}></progress>
          ${button(t("Cancel"), () => this.#stopWaiting(t("Action canceled.")), { hidden: !progress })}
          <button type="button" ?hidden=${!found} title=${found?.text ?? ""}
            @click=${() => this.#jump()}>${found && t("Go to the first difference, {at}", { at: time(found.at_us) })}</button>
          ${button(t("End the comparison"), () => this.app.run.comparing?.end(), { class: "quiet", key: "end" })}
        </div>`,
      this,
    );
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
      const text = t('"{branch}" is catching up: {at} of {to}.', {
        branch: there.name,
        at: time(there.at_us),
        to: time(at.at_us),
      });
      this.#render({ text, done_us: Math.max(0, there.at_us - from_us), total_us: Math.max(1, at.at_us - from_us) });
    }
  }

  /** @param why the reason for canceling, or null on success */
  #stopWaiting(why: string | null) {
    this.#waiting = null;
    const isCancelFocused = this.querySelector("progress + button") === document.activeElement;
    if (isCancelFocused) this.querySelector<HTMLElement>("[data-key=end]")?.focus();
    this.#render();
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
    const likeness = pair ? likenessOf(this.app.run.need(), pair.there) : "";
    const { caption } = this.app;
    // The caption may be from before the other branch caught up.
    if (this.#likeness && caption.current.text === this.#likeness && (this.#found || likeness !== this.#likeness))
      caption.say(this.#found?.text ?? likeness);
    this.#likeness = likeness;
    this.#render();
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
