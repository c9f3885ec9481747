/** An address that names a film, such as `#lock/play?show=paused-holder`. */

import type { Parts } from "../app.ts";
import { playFilm } from "../run/run-again.ts";
import { type Problem, parseAddress } from "./address.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

/** Plays a film of the playground that has just opened, and returns what is wrong with its id. */
export async function openFilm(app: App, id: string): Promise<Problem[]> {
  const known = app.run.playground?.demonstrations.map((film) => film.id) ?? [];
  if (known.length === 0) return [{ name: "show" }];
  if (!known.includes(id)) return [{ name: "show", value: id, known }];
  const pressed = app.actions.press({ film: id });
  if (pressed) await playFilm(app, pressed, false);
  return [];
}

/** Whether the open run is still the film that the URL names. */
export function isAddressedFilm({ run }: App) {
  const [id, hasRemedy] = run.playground?.film ?? [];
  return id === parseAddress(location.hash).show && !hasRemedy && run.need().isFilm();
}
