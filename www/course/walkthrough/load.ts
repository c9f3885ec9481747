/** Puts a walkthrough's controls below the picture while one is open. Their code and styles load on demand. */

import { notLoaded } from "../../app/elements/on-demand.ts";
import type { LabRoot } from "../../app/elements/root.ts";
import { focusNear } from "../../base/dom.ts";
import { walkthrough } from "../on-demand.ts";

export function followWalkthrough(root: LabRoot) {
  const { run, runs, explorer } = root.app;
  root.app.on(["open", "search"], async () => {
    const isShown = run.traits.panel === "walkthrough" && !runs.trace && !explorer.found;
    const present = root.querySelector("netsplit-walkthrough");
    if (!isShown && present) remove(present, root);
    if (!isShown || present) return;
    const element = Object.assign(document.createElement("netsplit-walkthrough"), { role: "region" });
    root.querySelector("main")?.after(element);
    if (!(await walkthrough.load())) element.replaceChildren(notLoaded());
  });
}

function remove(element: Element, root: LabRoot) {
  // The story is drawn in the same frame, perhaps after this listener.
  if (element.contains(document.activeElement)) queueMicrotask(() => focusStory(root));
  element.remove();
}

function focusStory(root: LabRoot) {
  root.querySelector<HTMLElement>(root.app.run.playground ? "#play-heading" : "netsplit-story h2")?.focus();
  if (document.activeElement === document.body) focusNear(root.querySelector("netsplit-stage") ?? root);
}
