/** Rewrites a settings error with the form's labels. */

import { sentence } from "../../base/words.ts";
import type { LabError, RulesText } from "../../netsplit.js";

/** Full sentences, with a label in place of each name such as `heartbeat_us`. */
export function explain({ message, hint }: LabError, settings: RulesText["settings"]): string {
  const labels = new Map(settings.map(({ name, label }) => [name, `"${label}"`]));
  return [message, hint]
    .filter(Boolean)
    .map((text) => text.replace(/`?(\w+_\w+)`?/g, (written, name: string) => labels.get(name) ?? written))
    .map((text) => sentence(text.charAt(0).toUpperCase() + text.slice(1)))
    .join(" ");
}
