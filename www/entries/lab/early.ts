/** Queues button presses until the lab has loaded. */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";

type App = Parts<"wasm" | "run" | "caption">;

/** Regions in which every button needs the lab. Other buttons are marked individually. */
const NEEDS_LAB = ["netsplit-story", "netsplit-actions", "netsplit-time"].map((part) => `${part} button`).join();
const MARKED = "button[data-key=share], button[data-key=systems]";

/** Only the last press counts. After a failed download, a press also tries again. */
export function pressEarly(app: App) {
  let pressed: HTMLElement | null = null;
  let label = "";
  const keep = (event: Event) => {
    const button = event.target instanceof Element && event.target.closest(`${NEEDS_LAB}, ${MARKED}`);
    if (!(button instanceof HTMLElement) || app.run.failure) return;
    event.stopPropagation();
    pressed = button;
    label = nameOf(button);
    if (app.wasm.download.hasFailed) app.wasm.download.retry();
    app.caption.say(t("Loading the lab. Up next: {button}", { button: label }));
  };
  addEventListener("click", keep, { capture: true });
  const stop = app.on(["open", "moment"], () => {
    if (document.documentElement.dataset.lab !== "ready") return;
    stop();
    removeEventListener("click", keep, { capture: true });
    // The prerendered buttons are replaced in this frame.
    if (pressed) requestFrame(() => pressed && pressAgain(pressed, label));
  });
}

function pressAgain(pressed: HTMLElement, label: string) {
  // The button may have been rebuilt. Skip it if its label changed, as Play does on autoplay. The menu of systems only gets its name.
  const { key } = pressed.dataset;
  const now = pressed.isConnected ? pressed : (document.querySelector(`button[data-key="${key}"]`) as HTMLElement | null);
  if (now && (key === "systems" || nameOf(now) === label)) now.click();
}

const nameOf = (button: HTMLElement) => button.getAttribute("aria-label") ?? button.innerText;
