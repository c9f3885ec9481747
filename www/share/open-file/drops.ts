/** Takes the files that are dropped on the page. */

import type { Parts } from "../../app/app.ts";
import { shareParts } from "../on-demand.ts";

type App = Parts<"frames" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "address" | "runs" | "code">;

export function listenToDrops(app: App) {
  addEventListener("dragover", (event) => {
    if (!event.dataTransfer || ![...event.dataTransfer.items].some((item) => item.kind === "file")) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = "copy";
  });
  addEventListener("drop", (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    shareParts.use(({ openDropped }) => openDropped(app, files));
  });
}
