/** Takes a figure's run out of its lab, so that the frame can go, and puts it into the lab of the next frame. */

import type { App } from "../../app/app.ts";
import type { Result } from "../../netsplit.js";
import { printedSvg, printsSubstitute } from "../../share/print.ts";
import { remedySettings } from "./figure-remedy.ts";

/** A run's packed link, and what that leaves out. It survives JSON. */
export type KeptRun = NonNullable<ReturnType<typeof keepRun>>;
/** The stage as SVG, for each theme and for paper. */
type Pictures = { light: string; dark: string; paper: string };

/** The size of the pictures of a stage that has none, as in a closed tab. */
const USUAL_SIZE = { width: 720, height: 380 };

/** Returns null for a run that cannot be opened again. A program would wait for the reader's *Run* once more. */
export function keepRun(app: App) {
  const { lab, run, look, time, caption } = app;
  if (!lab || run.failure || run.busy || run.playing || run.program) return null;
  const link = lab.link();
  if (!link.ok) return null;
  const { speed, by_event } = lab.cursor();
  return {
    link: Array.from(link.value),
    module: run.module,
    pictures: picturesOf(app),
    printsEnding: printsSubstitute(lab),
    remedy: remedySettings.keep(),
    speed,
    isByEvent: by_event,
    view: look.view,
    focus: run.focus,
    caption: caption.current,
    hasSharedActions: run.hasSharedActions,
    isPausedByReader: time.isPausedByReader,
  };
}

function picturesOf(app: App): Pictures {
  const { look } = app;
  const lab = app.run.need();
  const stage = document.querySelector("netsplit-stage");
  const size = stage?.clientWidth ? { width: stage.clientWidth, height: stage.clientHeight } : USUAL_SIZE;
  const options = look.paintOptions({ ...size, dpr: 1 });
  const textOf = (svg: Result<string>) => (svg.ok ? svg.value : "");
  // The first rectangle is the background.
  const onScreen = (theme: "light" | "dark") => textOf(lab.svg(look.view, { ...options, theme })).replace(/<rect width=.*?>/, "");
  return { light: onScreen("light"), dark: onScreen("dark"), paper: textOf(printedSvg(app, lab)) };
}

/** Replaces the figure's first run, in the module that the kept one had. Returns why that failed, or else an empty text. */
export async function restoreRun(app: App, kept: KeptRun) {
  const { run, runs, wasm, look, time, caption } = app;
  await wasm.loadFor(kept.module);
  const isOpen = await runs.open({ link: Uint8Array.from(kept.link) }, { play: false, instance: wasm.instanceFor(kept.module) });
  if (!isOpen) return caption.current.text;
  if (kept.remedy) remedySettings.restore(run.need(), kept.remedy);
  for (const saved of runs.saved.splice(0)) saved.lab?.free();
  await app.navigation.arrive();
  // A lesson goes on performing its steps, although the link has actions.
  run.hasSharedActions = kept.hasSharedActions;
  run.setFocus(kept.focus);
  look.setView(kept.view);
  time.isPausedByReader = kept.isPausedByReader;
  time.setSpeed(kept.speed);
  if (kept.isByEvent) time.playByEvent();
  // The warning about a run that differs from its link stays.
  if (!run.provenance?.text) caption.show(kept.caption);
  return "";
}
