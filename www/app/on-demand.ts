/** Loads the dialogs and the panel's tabs, which the first picture does not need. */

import { openDialog } from "../ui/dialog.ts";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { tracked } from "./settled.ts";

export type Parts = typeof import("./on-demand-parts.ts");

let parts: Parts | null = null;

export const loadParts = async () => (parts ??= await tracked(import("./on-demand-parts.ts")));

/** Calls `use` at once if the parts have loaded. */
export function withParts(use: (parts: Parts) => unknown) {
  if (parts) use(parts);
  else loadParts().then(use, () => openDialog(t("Loading the lab"), () => [notLoaded()]));
}

/** The notice of a failed import. A browser remembers the failure, so only a reload can try again. */
export function notLoaded() {
  const reload = h("button", { type: "button", onclick: () => location.reload() }, t("Reload"));
  return h("p", { role: "alert" }, t("This part of the page could not be loaded."), " ", reload);
}
