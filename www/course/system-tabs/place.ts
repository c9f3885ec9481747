/** The system on screen, and which of its three tabs is the current one. */

import { systemOfLessons } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { manualLink } from "../../app/elements/dialog.ts";
import { t } from "../../base/language.ts";

type App = Parts<"wasm" | "run" | "runs">;

export type SystemTab = "walkthrough" | "lessons" | "play";

const entryOf = ({ wasm }: App, id: string | undefined) => wasm.course.playgrounds.find(({ system }) => system === id);

/** The system whose list of lessons the address names. */
export const listedSystem = (app: App) => entryOf(app, systemOfLessons(location.hash));

/** Undefined for a trace and for the reader's own code, which have no tabs. */
export const systemOfRun = (app: App) => (app.runs.trace ? undefined : entryOf(app, app.run.system?.id));

export const shownSystem = (app: App) => listedSystem(app) ?? systemOfRun(app);

/** The tab that the open run belongs to. A walkthrough stays under its tab when the reader breaks it. */
export function tabOfRun({ run }: App): SystemTab | null {
  if (run.playground) return run.playground.from_stop === null ? "play" : "walkthrough";
  if (run.kind.name === "walkthrough") return "walkthrough";
  return run.scenario?.id ? "lessons" : null;
}

export const systemPageLink = (id: string, name: string) => manualLink(`systems/${id}`, t("{name} in the manual", { name }));
