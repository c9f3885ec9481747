/** The base class of the page's elements: finds its lab, sets itself up once, and is subscribed whenever it is in the page. */

import type { App, Parts } from "../app.ts";
import type { Change } from "../frames.ts";
import type { LabRoot } from "./root.ts";

/** Starts listening, and returns the function that stops it. */
type Subscribe = () => () => void;

/** `Name` lists the parts of the lab that the element uses. */
export class Part<Name extends keyof App = never> extends HTMLElement {
  #ready = false;
  /** Each subscription, with the function that ends it while it is active. */
  #subscriptions = new Map<Subscribe, (() => void) | null>();

  get app(): Parts<Name> {
    const root = this.closest("netsplit-lab") as LabRoot | null;
    if (!root) throw new Error(`<${this.localName}> stands outside of <netsplit-lab>`);
    return root.app;
  }

  connectedCallback() {
    for (const [subscribe, stop] of this.#subscriptions) this.#subscriptions.set(subscribe, stop ?? subscribe());
    if (this.#ready) return;
    this.#ready = true;
    this.setUp();
  }

  disconnectedCallback() {
    // An element that is moved in one step is in its new place by now.
    if (this.isConnected) return;
    for (const [subscribe, stop] of this.#subscriptions) {
      stop?.();
      this.#subscriptions.set(subscribe, null);
    }
    this.tearDown();
  }

  /** Subscribes now, and again whenever the element returns to the page. The result ends that for good. */
  whileConnected(subscribe: Subscribe) {
    this.#subscriptions.set(subscribe, subscribe());
    return () => {
      this.#subscriptions.get(subscribe)?.();
      this.#subscriptions.delete(subscribe);
    };
  }

  /** Like `App.on`, while the element is connected. */
  on(changes: Change[], listener: () => void, options?: { slow?: boolean }) {
    return this.whileConnected(() => this.app.on(changes, listener, options));
  }

  onResize(listener: () => void, element: Element = this) {
    const observer = new ResizeObserver(listener);
    this.whileConnected(() => {
      observer.observe(element);
      return () => observer.disconnect();
    });
  }

  onWindow<Type extends keyof WindowEventMap>(type: Type, listener: (event: WindowEventMap[Type]) => void, capture = false) {
    this.whileConnected(() => {
      addEventListener(type, listener, capture);
      return () => removeEventListener(type, listener, capture);
    });
  }

  /** A timeout that fires only if the element is connected. */
  later(run: () => void, ms: number) {
    setTimeout(() => this.isConnected && run(), ms);
  }

  /** Builds the static content and subscribes to changes. */
  setUp() {}

  /** Releases what the element holds, when it leaves the page. A move does not call it, and a return does not undo it. */
  tearDown() {}
}

/** A tab of the panel. It is created when opened, and notified only while open. */
export class TabPart<Name extends keyof App = never> extends Part<Name> {
  keep(changes: Change[], draw: () => void) {
    this.on(["open", "moment", ...changes], draw, { slow: true });
    draw();
  }
}
