/** Tells where a figure is for the reader. Its frame sees only whether it intersects the window. */

/** A figure is far if it is more than three windows away, or has no box, as in a closed tab. */
const NEAR = "300%";
/** How often a figure in the window checks whether a style conceals it. No event tells that. */
const LOOK_MS = 200;

export class Sight {
  isFar = false;
  /** Whether a style makes it invisible, as on a slide that waits in its place. */
  isConcealed = false;
  #timer = 0;
  readonly #observers = [
    new IntersectionObserver((entries) => this.#followDistance(entries), { rootMargin: NEAR }),
    new IntersectionObserver((entries) => this.#followWindow(entries)),
  ];

  constructor(
    private readonly place: Element,
    private readonly changed: () => void,
  ) {}

  start() {
    for (const observer of this.#observers) observer.observe(this.place);
  }

  stop() {
    for (const observer of this.#observers) observer.disconnect();
    clearInterval(this.#timer);
  }

  #followDistance(entries: IntersectionObserverEntry[]) {
    this.isFar = !entries.at(-1)?.isIntersecting;
    this.changed();
  }

  #followWindow(entries: IntersectionObserverEntry[]) {
    clearInterval(this.#timer);
    if (!entries.at(-1)?.isIntersecting) return;
    this.#look();
    this.#timer = window.setInterval(() => this.#look(), LOOK_MS);
  }

  #look() {
    // In a browser without this method, the frame says that the browser is too old.
    const isConcealed = this.place.checkVisibility?.({ opacityProperty: true, visibilityProperty: true }) === false;
    if (isConcealed === this.isConcealed) return;
    this.isConcealed = isConcealed;
    this.changed();
  }
}
