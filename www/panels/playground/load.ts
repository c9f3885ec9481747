/** Puts the playground in the story's place while one is open, and its card into a made lesson. Both load on demand. */

import { notLoaded } from "../../app/elements/on-demand.ts";
import type { LabRoot } from "../../app/elements/root.ts";
import { lessonCard, playground } from "../on-demand.ts";

export function followPlayground(root: LabRoot) {
  const { run, runs, explorer } = root.app;
  root.app.on(["open", "search"], () => {
    // The story tells the steps of a search's result.
    const isShown = run.traits.panel === "playground" && !runs.trace && !explorer.found;
    const element = root.querySelector("netsplit-playground");
    root.toggleAttribute("data-playground", isShown);
    if (!isShown) element?.remove();
    else if (!element) void addPlayground(root);
    showLessonCard(root, run.isMadeLesson && !runs.trace);
  });
}

function showLessonCard(root: LabRoot, isShown: boolean) {
  const card = root.querySelector("main > netsplit-service");
  root.toggleAttribute("data-made-lesson", isShown);
  if (!isShown) card?.remove();
  if (!isShown || card) return;
  root.querySelector("netsplit-titles")?.before(document.createElement("netsplit-service"));
  void lessonCard.load();
}

async function addPlayground(root: LabRoot) {
  const element = Object.assign(document.createElement("netsplit-playground"), { role: "region" });
  root.querySelector("main")?.before(element);
  if (!(await playground.load())) element.replaceChildren(notLoaded());
}
