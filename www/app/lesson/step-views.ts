/** The views of steps: notes the one in which the user acts, and opens those that a lesson file names. */

import { Store } from "../../base/storage.ts";
import type { Parts } from "../app.ts";

type App = Parts<"run" | "actions" | "walk" | "look">;

/** A reload keeps the run, so it must keep these too. */
const store = new Store("sessionStorage", "netsplit.acted-in.");

const keyOf = ({ run }: App, at_us: number) => `${run.scenario?.id}.${at_us}`;

/** The view in which the user acted at this time, or else the open one. */
export function viewOfAction(app: App, at_us: number) {
  const view = store.get(keyOf(app, at_us));
  return view && app.run.views.includes(view) ? view : app.look.view;
}

export function followStepViews(app: App) {
  const { actions, look, run } = app;
  actions.onActed = (at_us) => store.set(keyOf(app, at_us), look.view);

  let last = { n: -1, view: "" };
  app.on(["open", "moment"], () => {
    if (run.scenario?.id !== "" || run.failure || run.busy || run.isPreview || app.walk.place) return;
    const view = run.lab?.story()?.view ?? "";
    // The view of the address or of the reader stays until the lesson names another.
    if (last.n === run.n && view !== last.view && run.views.includes(view)) look.setView(view);
    last = { n: run.n, view };
  });
}
