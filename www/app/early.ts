/** Queues button presses until the lab has loaded. */

import { t } from "../ui/language.ts";
import type { App } from "./app.ts";

/** Where every button needs the lab; elsewhere it is marked. */
const NEEDS_LAB = ["netsplit-story", "netsplit-actions", "netsplit-time"].map((part) => `${part} button`).join();
const MARKED = "button[data-key=share]";

/** Only the last press counts. */
export function pressEarly(app: App) {
  let pressed: HTMLElement | null = null;
  let label = "";
  const keep = (event: Event) => {
    const button = event.target instanceof Element && event.target.closest(`${NEEDS_LAB}, ${MARKED}`);
    if (!(button instanceof HTMLElement) || app.run.failure) return;
    event.stopPropagation();
    pressed = button;
    label = nameOf(button);
    app.caption.say(t("Loading the lab. Up next: {button}", { button: label }));
  };
  addEventListener("click", keep, { capture: true });
  const stop = app.on(["open", "moment"], () => {
    if (document.documentElement.dataset.lab !== "ready") return;
    stop();
    removeEventListener("click", keep, { capture: true });
    if (!pressed) return;
    // The lab may have made it anew; and one that says something else by now has nothing left to do, as Play, where the run plays by itself.
    const { key } = pressed.dataset;
    const now = pressed.isConnected ? pressed : (document.querySelector(`button[data-key="${key}"]`) as HTMLElement | null);
    if (now && nameOf(now) === label) now.click();
  });
}

const nameOf = (button: HTMLElement) => button.getAttribute("aria-label") ?? button.innerText;
