/** Takes a figure's run out of its lab, so that the frame can go, and puts it into the lab of the next frame. */

import { textOf } from "../../app/address/link.ts";
import type { App } from "../../app/app.ts";
import { printedSvg } from "../../share/print.ts";

/** What a link leaves out. */
export type KeptLook = ReturnType<typeof lookOf>;
/** The stage as SVG, for each theme and for paper. */
export type Pictures = { light: string; dark: string; paper: string };

/** The size of the pictures of a stage that has none, as in a closed tab. */
const USUAL_SIZE = { width: 720, height: 380 };

/** Returns null for a run that cannot be opened again. A program would wait for the reader's *Run* once more. */
export async function keepRun(app: App) {
  const { lab, run } = app;
  if (!lab || run.failure || run.busy || run.playing || run.program) return null;
  const link = lab.link();
  if (!link.ok) return null;
  return { look: lookOf(app), pictures: picturesOf(app), link: await textOf(link.value) };
}

function lookOf({ run, look, time, caption }: App) {
  const { speed, by_event } = run.need().cursor();
  return {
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
  const { look, run } = app;
  const stage = document.querySelector("netsplit-stage");
  const size = stage?.clientWidth ? { width: stage.clientWidth, height: stage.clientHeight } : USUAL_SIZE;
  const options = look.paintOptions({ ...size, dpr: 1 });
  const light = run.need().svg(look.view, { ...options, theme: "light" });
  const dark = run.need().svg(look.view, { ...options, theme: "dark" });
  const paper = printedSvg(app, run.need());
  return { light: light.ok ? light.value : "", dark: dark.ok ? dark.value : "", paper: paper.ok ? paper.value : "" };
}

/** Call this once the kept link has opened. */
export async function restoreLook({ lab, run, look, time, caption }: App, kept: KeptLook) {
  await lab?.arrive();
  if (!lab || lab !== run.lab) return;
  // A lesson goes on performing its steps, although the link has actions.
  run.hasSharedActions = kept.hasSharedActions;
  run.setFocus(kept.focus);
  look.setView(kept.view);
  time.isPausedByReader = kept.isPausedByReader;
  time.setSpeed(kept.speed);
  if (kept.isByEvent) time.playByEvent();
  // The warning about a run that differs from its link stays.
  if (!lab.provenance()?.text) caption.show(kept.caption);
}
