/** An address that names a famous failure, such as `#lock/play?show=paused-holder`. */

import type { Parts } from "../app.ts";
import { playFamousFailure } from "../run/run-again.ts";
import { type Problem, parseAddress } from "./address.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

/** Plays a famous failure of the playground that has just opened, and returns what is wrong with its id. */
export async function openFamousFailure(app: App, id: string): Promise<Problem[]> {
  const known = app.run.playground?.famous_failures.map((famousFailure) => famousFailure.id) ?? [];
  if (known.length === 0) return [{ name: "show" }];
  if (!known.includes(id)) return [{ name: "show", value: id, known }];
  const pressed = app.actions.press({ famous_failure: id });
  if (pressed) await playFamousFailure(app, pressed, false);
  return [];
}

/** Whether the open run is still the famous failure that the URL names. */
export function isAddressedFamousFailure({ run }: App) {
  const [id, hasRemedy] = run.playground?.famous_failure ?? [];
  return id === parseAddress(location.hash).show && !hasRemedy && run.need().isFamousFailure();
}
