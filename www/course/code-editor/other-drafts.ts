/** The reader's code for exercises other than the open one, and for other versions of its file. */

import type { Parts } from "../../app/app.ts";
import { edited, texts } from "../../app/code/drafts.ts";
import { titleOf } from "../../app/progress/own-track.ts";
import { dateTime } from "../../base/words.ts";

type App = Parts<"wasm" | "code">;

/** `editedMs` is 0 if the time is unknown, as after an import. */
type Draft = { key: string; text: string; editedMs: number };

const OWN = "mine ";

/** The title and the checksum of the starting code in the key of a scenario file; empty for other keys. */
const partsOf = (key: string) => /^(.*) (\d+)$/s.exec(key)?.slice(1) ?? [];

/** The most recently edited first. */
export function otherDrafts({ code }: App): Draft[] {
  const keys = texts.keys().flatMap((stored) => (stored.startsWith(OWN) ? stored.slice(OWN.length) : []));
  return keys
    .filter((key) => key !== code.drafts.key)
    .map((key) => ({ key, text: texts.get(OWN + key) ?? "", editedMs: Number(edited.get(key)) || 0 }))
    .sort((a, b) => b.editedMs - a.editedMs || a.key.localeCompare(b.key));
}

/** The latest code for a file that has the open file's title or its starting code. */
export function earlierDraft(app: App) {
  const parts = partsOf(app.code.drafts.key);
  return otherDrafts(app).find(({ key }) => partsOf(key).some((part, n) => part === parts[n]))?.text ?? null;
}

export const previousTitle = ({ wasm, code: { drafts } }: App) => (drafts.continues ? titleOf(wasm, drafts.continues) : "");

export const labelOf = ({ wasm }: App, { key, editedMs }: Draft) => ({
  label: partsOf(key)[0] || titleOf(wasm, key),
  note: editedMs ? dateTime(editedMs) : undefined,
});
