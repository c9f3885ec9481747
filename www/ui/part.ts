/** The base class of the page's elements: finds its lab and sets itself up once. */

import type { App } from "../app/app.ts";
import type { Change } from "../app/frames.ts";
import type { LabRoot } from "../app/root.ts";

export class Part extends HTMLElement {
  #ready = false;
  #stops: (() => void)[] = [];

  get app(): App {
    const root = this.closest("netsplit-lab") as LabRoot | null;
    if (!root) throw new Error(`<${this.localName}> stands outside of <netsplit-lab>`);
    return root.app;
  }

  connectedCallback() {
    if (this.#ready) return;
    this.#ready = true;
    this.setUp();
  }

  /** Hears of changes for as long as it is in the page, as `App.on` says. */
  on(changes: Change[], listener: () => void, options?: { slow?: boolean }) {
    const stop = this.app.on(changes, listener, options);
    this.#stops.push(stop);
    return stop;
  }

  /** Hears of its size, or a child's, for as long as it is in the page. */
  onResize(listener: () => void, element: Element = this) {
    const observer = new ResizeObserver(listener);
    observer.observe(element);
    this.#stops.push(() => observer.disconnect());
  }

  /** Hears of an event of the window for as long as it is in the page. */
  onWindow(type: string, listener: () => void) {
    addEventListener(type, listener);
    this.#stops.push(() => removeEventListener(type, listener));
  }

  /** Once, later, if it is in the page then. */
  later(run: () => void, ms: number) {
    const timer = setTimeout(run, ms);
    this.#stops.push(() => clearTimeout(timer));
  }

  disconnectedCallback() {
    for (const stop of this.#stops) stop();
  }

  /** Builds what never changes and says which changes it wants to hear of. */
  setUp() {}
}

/** A tab of the panel. It is created when opened, and notified only while open. */
export class TabPart extends Part {
  keep(changes: Change[], draw: () => void) {
    this.on(["open", "moment", ...changes], draw, { slow: true });
    draw();
  }
}
