/** *Export* and *Import…* of the reader's progress and code. */

import type { Parts } from "../../app/app.ts";
import { openDialog } from "../../app/elements/dialog.ts";
import { titleOf } from "../../app/progress/own-track.ts";
import { mergeProgress, type Progress, progressText, readProgress } from "../../app/progress/progress-file.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { save } from "../../base/run-file.ts";
import { tracked } from "../../base/settled.ts";
import { textIn } from "../../base/text.ts";
import { whyUnreadable } from "../../base/unreadable.ts";
import { list } from "../../base/words.ts";

type App = Parts<"wasm" | "code">;

/** More than a browser's storage holds. */
const MB_MAX = 16;

export const exportProgress = () => save("netsplit-progress.json", "application/json", progressText());

/** Returns the function that asks for a file and imports it. */
export function progressChooser(app: App) {
  const input = h("input", { type: "file", accept: ".json,application/json" });
  input.onchange = () => {
    const file = input.files?.[0];
    input.value = "";
    if (file) void tracked(importProgress(app, file));
  };
  return () => input.click();
}

/** A dialog tells the result, or why the file was refused. */
export async function importProgress(app: App, file: File) {
  const read = await progressIn(file);
  const [title, sentences] =
    typeof read === "string" ? [t("This file cannot be opened"), [read]] : [t("Import progress and code"), merge(app, read)];
  openDialog(title, () => sentences.map((sentence) => h("p", null, sentence)));
}

/** Returns a sentence if the file is refused. */
async function progressIn(file: File) {
  if (file.size > MB_MAX << 20)
    return t("{file} is too large for progress and code. The limit is {n} MB.", { file: file.name, n: MB_MAX });
  const text = await textIn(file);
  return typeof text === "string" ? readProgress(file.name, text) : whyUnreadable(file.name, text);
}

function merge(app: App, progress: Progress) {
  const { drafts } = app.code;
  const showsStartingCode = drafts.version === "mine" && drafts.textOf("mine") === null;
  const { further, isStored } = mergeProgress(progress);
  if (showsStartingCode && app.code.program) drafts.show("mine");
  app.changed("code");
  const counts = { scenarios: progress.finished.length, exercises: Object.keys(progress.code).length };
  const exercises = list(further.map((key) => titleOf(app.wasm, key)));
  return [
    t(
      "The file has {scenarios} finished {scenarios|scenario|scenarios} and code for {exercises} {exercises|exercise|exercises}. Nothing was replaced.",
      counts,
    ),
    further.length > 0 && t("The editor's File menu has other versions of your code for: {exercises}.", { exercises }),
    !isStored && t("This browser did not store all of it, so keep the file."),
  ].filter((sentence) => sentence !== false);
}
