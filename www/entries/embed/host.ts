/** Opens runs and presses in the loaded lab, as the host page asks. */

import { type EmbedOptions, openingOf } from "../../app/address/embed-options.ts";
import type { App } from "../../app/app.ts";
import { playClean, playFamousFailure } from "../../app/run/run-again.ts";
import { moduleOf } from "../../base/download/modules.ts";
import { t } from "../../base/language.ts";
import type { Intent, Pressed, Result } from "../../netsplit.js";
import { programFiles } from "../../views/on-demand.ts";

/** Loads an address's module for the host, without a dialog that would take its focus. Returns false after reporting a failure. */
async function loadForHost({ wasm, caption }: App, address: string) {
  const module = await moduleOf(address);
  if (wasm.instanceFor(module)) return true;
  const progress = document.createElement("netsplit-download");
  document.querySelector(".caption-line")?.append(progress);
  const untilFailure = async <T>(job: Promise<T>) => {
    const loaded = await Promise.race([job, wasm.download.failure()]);
    // A later request of the host also ends the wait.
    if (!loaded && wasm.download.hasFailed) caption.say(t("The lab could not be loaded. Check your connection."));
    return loaded;
  };
  const isLoaded = await wasm.loadFor(module, untilFailure);
  progress.remove();
  return isLoaded;
}

/** Replaces the run in the loaded lab. Returns false if the address is refused. */
export async function openForHost(app: App, address: string, options: EmbedOptions) {
  const isOpen = (await loadForHost(app, address)) && (await app.navigation.replace(address));
  if (isOpen) await toOpening(app, options);
  return isOpen;
}

/** Offers the host's program file to the reader. Returns the reason if it is refused. */
export async function takeProgram(name: string, file: Blob) {
  const files = (await programFiles.need())?.followFiles();
  await files?.offer(name, file);
  return files?.refusal;
}

/** Does what the host page asks for. */
export async function pressForHost(app: App, intent: Intent): Promise<Result<Pressed>> {
  let result = app.actions.pressForHost(intent);
  if (!result.ok && result.error.code === "bad-data" && app.run.module !== null) {
    const actions = await resolved(app, intent);
    if (actions) result = app.actions.pressForHost({ actions });
  }
  if (!result.ok || !result.value.opens) return result;
  if (result.value.famous_failure) await playFamousFailure(app, result.value);
  else playClean(app, result.value.opens, result.value.caption);
  return result;
}

/** Only the full module reads all forms of scenario files. It finds their actions in a copy of the run. */
async function resolved({ run, wasm }: App, intent: Intent) {
  const link = (await wasm.loadTools()) && run.need().link();
  const copy = link?.ok ? wasm.instanceFor(null)?.open({ link: link.value }) : null;
  if (!copy?.ok) return null;
  await copy.value.arrive();
  const pressed = copy.value.press(intent, { is_by_host: true });
  copy.value.free();
  return pressed.ok ? pressed.value.actions : null;
}

/** Moves a newly opened run to where the embed opens. */
export async function toOpening({ lab, run, time }: App, options: EmbedOptions) {
  const at_us = lab && !run.failure ? openingOf(lab, options) : null;
  if (at_us !== null) await time.seekTime(at_us);
}
