/**
 * `<netsplit-lanes>`: the lanes of a history, their twin for keyboards and screen readers, and the controls that move through
 * them. A live run and a file both use it.
 */

import { html, nothing, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import { Part } from "../../app/elements/part.ts";
import { t } from "../../base/language.ts";
import type { HistoryLook, HistoryPage, PaintOptions, Result } from "../../netsplit.js";

export type Subject = {
  /** Holds the model and the position, which the controls change. */
  view: { history: HistoryLook };
  paint(canvas: HTMLCanvasElement, options: PaintOptions): unknown;
  page(options: PaintOptions): Result<HistoryPage> | undefined;
  hasEvidence(): boolean;
};

/** A position at the end, which follows a growing history. */
const NEWEST = { up_to: 2 ** 32 - 1 };
/** Pixels of wheel or drag per operation. */
const STEP = 48;

let created = 0;

export class Lanes extends Part<"settings"> {
  #canvas = Object.assign(document.createElement("canvas"), { ariaHidden: "true" });
  #id = `lanes-${(created += 1)}`;
  #subject: Subject | null = null;
  #page: HistoryPage = { operations: 0, caption: "", shown: [], boxes: [], faults: [], question: null };
  #selected: number | null = null;
  /** Leftover scroll distance, less than a step. */
  #rest = 0;
  #pointerX = 0;

  setUp() {
    this.#render();
    this.onResize(() => this.draw(), this.#canvas);
    this.on(["settings"], () => this.draw());
  }

  show(subject: Subject | null) {
    this.#subject = subject;
    this.hidden = subject === null;
    this.draw();
  }

  /** The size, theme, selection and position on screen. */
  get options(): PaintOptions {
    const { zoom, theme } = this.app.settings;
    return {
      width: Math.round(this.#canvas.clientWidth / zoom),
      height: Math.round(this.#canvas.clientHeight / zoom),
      dpr: devicePixelRatio * zoom,
      theme,
      selected: this.#selected === null ? null : `operation:${this.#selected}`,
      history: { ...this.#subject?.view.history, lanes_only: true },
    };
  }

  /** Updates only the canvas, which is cheap enough for every frame. */
  paint() {
    this.#subject?.paint(this.#canvas, this.options);
  }

  draw() {
    const page = this.isConnected ? this.#subject?.page(this.options) : null;
    if (!page?.ok) return;
    this.#page = page.value;
    this.#render();
    this.paint();
  }

  /** The question that replaces the verdict while the answers are hidden. */
  get question() {
    return this.#page.question;
  }

  get #first() {
    return this.#page.shown[0]?.index ?? 0;
  }

  get #last() {
    return this.#page.shown.at(-1)?.index ?? 0;
  }

  /** Whether operations between the visible ones are left out, as they can be around evidence. */
  get #hasGaps() {
    return this.#page.shown.length <= this.#last - this.#first;
  }

  #render() {
    const { operations, caption, shown, boxes, faults } = this.#page;
    const selected = shown.find(({ index }) => index === this.#selected);
    // From evidence with gaps, both buttons lead to the neighbors of its last operation.
    const [earlier, later] = this.#hasGaps ? [this.#last, this.#last] : [this.#first - 1, this.#last + 1];
    const atEnd = later >= operations;
    const options = shown.map(
      ({ index, text }) => html`
        <li role="option" id="${this.#id}-${index}" aria-selected=${index === this.#selected} aria-posinset=${index + 1}
          aria-setsize=${operations} @click=${() => this.#select(index === this.#selected ? null : index)}>${text}</li>`,
    );
    render(
      html`
        <div class="lanes-picture" @wheel=${this.#wheel} @pointerdown=${this.#drag} @pointermove=${this.#drag}>
          ${this.#canvas}
          <ul class="twin" role="listbox" tabindex="0" ?hidden=${shown.length === 0} @keydown=${this.#key}
            aria-label=${t("Operations in the order of their calls. Up and Down move through them.")}
            aria-activedescendant=${selected ? `${this.#id}-${selected.index}` : nothing}>${options}</ul>
        </div>
        <div class="hidden lanes-faults">${faults.map(({ text }) => html`<p>${text}</p>`)}</div>
        <p class="muted">${selected?.text ?? caption}</p>
        <div class="lanes-controls" ?hidden=${shown.length === operations}>
          <button type="button" aria-label=${t("Earlier operations")} aria-disabled=${earlier < 0}
            @click=${() => this.#move({ up_to: Math.max(0, earlier) })}>‹</button>
          <input type="range" max=${Math.max(0, operations - 1)} .value=${live(String(atEnd ? this.#last : this.#first))}
            aria-label=${t("Position in the history")} aria-valuetext=${caption} @input=${this.#slide} @keydown=${this.#slideKey} />
          <button type="button" aria-label=${t("Later operations")} aria-disabled=${atEnd}
            @click=${() => this.#moveTo(later)}>›</button>
          <button type="button" ?hidden=${this.question !== null || !this.#subject?.hasEvidence()}
            @click=${() => this.#move({})}>${t("Evidence")}</button>
        </div>`,
      this,
      { host: this },
    );
    const { zoom } = this.app.settings;
    for (const [n, item] of this.querySelectorAll("li").entries()) {
      const [left, top, width, height] = (boxes[n] ?? []).map((pixels) => `${pixels * zoom}px`);
      Object.assign(item.style, { left, top, width, height });
    }
  }

  #move(position: HistoryLook) {
    const view = this.#subject?.view;
    if (!view) return;
    view.history = { model: view.history.model ?? null, ...position };
    this.draw();
    this.app.changed("look");
  }

  #moveTo(first: number) {
    this.#move({ from: Math.max(0, first) });
    if (this.#last >= this.#page.operations - 1) this.#move(NEWEST);
  }

  #slide({ target }: Event) {
    this.#moveTo((target as HTMLInputElement).valueAsNumber);
  }

  /** Arrows step from the first visible operation, because the thumb rests at the end on the last page. */
  #slideKey(event: KeyboardEvent) {
    const [back, forward] = [this.#first - 1, this.#first + 1];
    const to = { ArrowLeft: back, ArrowDown: back, ArrowRight: forward, ArrowUp: forward, Home: 0, End: NEWEST.up_to }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    this.#moveTo(to);
  }

  #scroll(pixels: number) {
    this.#rest += pixels;
    const steps = Math.trunc(this.#rest / STEP);
    this.#rest -= steps * STEP;
    if (steps !== 0) this.#moveTo(this.#first + steps);
  }

  #wheel(event: WheelEvent) {
    if (event.ctrlKey || (!event.shiftKey && Math.abs(event.deltaX) <= Math.abs(event.deltaY))) return;
    event.preventDefault();
    this.#scroll(event.deltaX || event.deltaY);
  }

  #drag({ type, buttons, clientX }: PointerEvent) {
    if (type === "pointerdown") this.#rest = 0;
    else if (buttons === 1) this.#scroll(this.#pointerX - clientX);
    this.#pointerX = clientX;
  }

  #select(index: number | null) {
    this.#selected = index;
    if (index !== null && index < this.#first) this.#move({ from: index });
    else if (index !== null && index > this.#last) this.#move({ up_to: index });
    else this.draw();
  }

  #key(event: KeyboardEvent) {
    const { shown, operations } = this.#page;
    const at = shown.findIndex(({ index }) => index === this.#selected);
    const to = {
      ArrowDown: shown[at + 1]?.index ?? this.#last + 1,
      ArrowUp: at < 0 ? this.#last : (shown[at - 1]?.index ?? this.#first - 1),
      Home: 0,
      End: operations - 1,
    }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    if (event.key === "Home" || event.key === "End") this.#moveTo(to);
    this.#select(Math.max(0, Math.min(operations - 1, to)));
  }
}
customElements.define("netsplit-lanes", Lanes);
