/** Moves the focus to where the reader goes on in a run that they chose. */

import { isOverlay } from "../app/address/address.ts";
import type { Parts } from "../app/app.ts";
import { requestFrame } from "../base/settled.ts";
import { playground } from "../panels/on-demand.ts";
import { walkthrough } from "./on-demand.ts";

type App = Parts<"run" | "address">;

/** For a link that is being followed. From an overlay, the open run's address only uncovers that run. */
export function focusLinkedRun(app: App, hash: string) {
  const isUncovered = isOverlay(location.hash) && hash === app.address.opened;
  if (isUncovered) addEventListener("popstate", () => focusOpenRun(app), { once: true });
  else focusNextRun(app);
}

export function focusNextRun(app: App) {
  const stop = app.on(["open"], () => {
    stop();
    void focusOpenRun(app);
  });
}

export async function focusOpenRun({ run }: App) {
  const focus = (selector: string) => document.querySelector<HTMLElement>(selector)?.focus();
  if (run.traits.panel === "walkthrough") {
    await walkthrough.load();
    return requestFrame(() => focus("netsplit-walkthrough [data-key=next]"));
  }
  if (!run.playground) return focus(run.program ? "#workbench [aria-selected=true]" : "netsplit-story h2");
  await playground.load();
  focus("#play-heading");
}
