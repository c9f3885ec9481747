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

  /** Like `App.on`, but unsubscribes on disconnect. */
  on(changes: Change[], listener: () => void, options?: { slow?: boolean }) {
    const stop = this.app.on(changes, listener, options);
    this.#stops.push(stop);
    return stop;
  }

  /** Observes an element's size until disconnect. */
  onResize(listener: () => void, element: Element = this) {
    const observer = new ResizeObserver(listener);
    observer.observe(element);
    this.#stops.push(() => observer.disconnect());
  }

  /** Listens to a window event until disconnect. */
  onWindow(type: string, listener: () => void) {
    addEventListener(type, listener);
    this.#stops.push(() => removeEventListener(type, listener));
  }

  /** A timeout that fires only if the element is still connected. */
  later(run: () => void, ms: number) {
    const timer = setTimeout(run, ms);
    this.#stops.push(() => clearTimeout(timer));
  }

  /** Calls `stop` on disconnect. */
  onDisconnect(stop: () => void) {
    this.#stops.push(stop);
  }

  disconnectedCallback() {
    for (const stop of this.#stops) stop();
  }

  /** Builds the static content and subscribes to changes. */
  setUp() {}
}

/** A tab of the panel. It is created when opened, and notified only while open. */
export class TabPart extends Part {
  keep(changes: Change[], draw: () => void) {
    this.on(["open", "moment", ...changes], draw, { slow: true });
    draw();
  }
}
