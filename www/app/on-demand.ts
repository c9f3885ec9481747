/** Loads the dialogs and the panel's tabs, which the first picture does not need. */

import { t } from "../ui/language.ts";
import type { App } from "./app.ts";
import { tracked } from "./settled.ts";

export type Parts = typeof import("./on-demand-parts.ts");

let parts: Parts | null = null;

export const loadParts = async () => (parts ??= await tracked(import("./on-demand-parts.ts")));

/** Calls `use` at once if the parts have loaded. A browser remembers a failed import, so only a reload can try again. */
export function withParts(app: App, use: (parts: Parts) => unknown) {
  if (parts) return void use(parts);
  loadParts().then(use, () => app.caption.say(t("This part of the page could not be loaded. Reload the page to try again.")));
}
