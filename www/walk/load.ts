/** Puts a walkthrough's controls in the story's place while one is open. Their code and styles load on demand. */

import { loadWalkthrough, notLoaded } from "../app/on-demand.ts";
import type { LabRoot } from "../app/root.ts";

export function followWalkthrough(root: LabRoot) {
  const { walk, runs, explorer } = root.app;
  root.app.on(["open", "search"], async () => {
    const isShown = walk.place !== null && !runs.trace && !explorer.found;
    const present = root.querySelector("netsplit-walkthrough");
    if (!isShown) present?.remove();
    if (!isShown || present) return;
    const element = Object.assign(document.createElement("netsplit-walkthrough"), { role: "region" });
    root.querySelector("main")?.before(element);
    if (!(await loadWalkthrough())) element.replaceChildren(notLoaded());
  });
}
