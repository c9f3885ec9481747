/** The buttons on the stage while it is zoomed in or several nodes are selected. */

import type { Parts } from "../../app/app.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { openActions } from "../actions/node-actions.ts";
import type { Choosing } from "./choosing.ts";
import type { Lens } from "./lens.ts";
import type { Stage } from "./stage.ts";

type App = Parts<"wasm" | "run" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

/** Keeps itself up to date. */
export function stageTools(stage: Stage, lens: Lens, choosing: Choosing): HTMLElement {
  const tools = h("div", { class: "stage-tools" });

  const draw = () => {
    const { view, scrolls, zooms } = stage;
    const { viewport } = stage.app.look;
    const { chosen, log } = viewport;
    const partly = zooms && lens.zoom > 1;
    const older = scrolls && log.first !== null;
    const several = view === "cluster" && (viewport.choosing || (chosen.size > 1 && !isEvidence(stage.app)));
    redraw(tools, [partly, older, several, chosen.size], () => [
      several && button("chosen", t("{n} selected…", { n: chosen.size }), openChosen),
      several && button("done", t("Clear"), () => choosing.choose([])),
      partly && button("closer", "+", () => lens.zoomBy(1), t("Zoom in")),
      partly && button("farther", "−", () => lens.zoomBy(-1), t("Zoom out")),
      partly && button("all", t("Show all"), () => lens.showAll()),
      older && button("newest", stage.app.run.term("log.newest") ?? t("Newest entries"), () => lens.showAll()),
    ]);
  };

  const openChosen = (event: Event) => {
    const node = [...stage.app.look.viewport.chosen][0];
    const at = (event.currentTarget as HTMLElement).getBoundingClientRect();
    if (node !== undefined) openActions(stage.app, `node:${node}`, at);
  };

  stage.on(["open", "look", "settings"], draw);
  draw();
  return tools;
}

/** Whether the selected nodes are those of a violation. Buttons would then cover the picture that shows it. */
function isEvidence({ run, look: { viewport } }: App) {
  const isChosen = (nodes: number[]) =>
    new Set(nodes).size === viewport.chosen.size && nodes.every((node) => viewport.chosen.has(node));
  return run.verdicts().some(({ witness }) => witness && isChosen(witness.nodes));
}

/** @param spoken the accessible name, if the label is a symbol */
const button = (key: string, label: string, run: (event: Event) => void, spoken?: string) =>
  h("button", { type: "button", key, "aria-label": spoken, onclick: run }, label);
