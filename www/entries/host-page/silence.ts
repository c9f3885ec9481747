/** Explains a frame that has loaded something other than a working embed, such as an error page or the embed's source text. */

import { mistakesBox } from "./mistakes.ts";
import { t } from "./words.ts";

/** How long a loaded frame of another origin may take to answer. It still has to fetch some small scripts. */
const PATIENCE_MS = 8000;

export class Silence {
  #timer = 0;
  #hasEnded = false;
  #box: HTMLElement | null = null;

  /** @param noticed is called when the explanation has taken the frame's place */
  constructor(
    private readonly frame: HTMLIFrameElement,
    private readonly heading: string,
    private readonly noticed = () => {},
  ) {
    frame.addEventListener("load", () => this.#wait());
  }

  /** Call this when the embed is ready, which a slow one may be even after the explanation, or when the frame goes. */
  end() {
    this.#hasEnded = true;
    clearTimeout(this.#timer);
    this.#box?.remove();
    this.frame.style.display = "block";
  }

  #wait() {
    clearTimeout(this.#timer);
    if (this.#hasEnded) return;
    if (new URL(this.frame.src).origin !== location.origin) this.#timer = window.setTimeout(() => this.#explain(), PATIENCE_MS);
    else if (!this.#holdsEmbed()) this.#explain();
  }

  /** An embed with its options explains its own problems. */
  #holdsEmbed() {
    const page = this.frame.contentDocument;
    return page?.documentElement.hasAttribute("data-embed") && page.location.search !== "";
  }

  #explain() {
    const causes = [
      t("Its host may forbid frames with X-Frame-Options or frame-ancestors, or this page may with frame-src."),
      t("A redirect may have dropped the query."),
      t("A CDN may send the page as plain text. In that case, copy the lab to your own site."),
    ];
    const source = this.frame.src.replace(/\?.*/, "");
    this.#box?.remove();
    this.#box = mistakesBox(this.heading, [{ where: t("The frame does not answer:"), source, message: causes.join(" ") }]);
    this.frame.style.display = "none";
    this.frame.after(this.#box);
    this.noticed();
  }
}
