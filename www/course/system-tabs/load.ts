/** Shows a system's list of lessons in place of the run while the address names it. The run waits, and the list loads on demand. */

import { isCatalogue, systemOfLessons } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { holdRun } from "../../app/elements/dialog.ts";
import { notLoaded } from "../../app/elements/on-demand.ts";
import type { LabRoot } from "../../app/elements/root.ts";
import { t } from "../../base/language.ts";
import { updateEntry } from "../../base/session-history.ts";
import { courseParts } from "../on-demand.ts";
import { listedSystem } from "./place.ts";

type App = Parts<"run" | "caption" | "address" | "runs">;

export function followLessons(root: LabRoot) {
  const { app } = root;
  /** The run or trace that the list hides. */
  let held: { subject: unknown; release(): void } | null = null;
  const follow = () => {
    // The course opens over the list, and returns to it.
    if (app.run.system === null || isCatalogue(location.hash)) return;
    const subject = app.runs.trace ?? app.run.n;
    const named = systemOfLessons(location.hash);
    const isUnknown = named !== undefined && !listedSystem(app);
    // A file opens without an address of its own.
    const isReplaced = held !== null && held.subject !== subject;
    if (named && (isUnknown || isReplaced || app.run.failure)) returnToRun(app);
    if (isUnknown) app.caption.say(t('The course has no system "{name}".', { name: named }));

    if (!listedSystem(app)) {
      root.querySelector("#lessons")?.remove();
      held?.release();
      held = null;
    } else if (!held) {
      held = { subject, release: holdRun() };
      addList(root);
    }
  };
  app.on(["open", "failed"], follow);
  addEventListener("popstate", follow);
}

function returnToRun(app: App) {
  updateEntry(null, location.pathname + location.search + app.address.opened);
  app.changed("open");
}

function addList(root: LabRoot) {
  const list = Object.assign(document.createElement("netsplit-lessons"), { id: "lessons", role: "main" });
  root.querySelector("netsplit-doors")?.after(list);
  void courseParts.load().then((loaded) => loaded ?? list.replaceChildren(notLoaded()));
}
