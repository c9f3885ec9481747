/** The File menu of the workbench. Code that a file or the starting code replaces is kept, also across a reload. */

import type { Parts } from "../../app/app.ts";
import { allTexts } from "../../app/code/drafts.ts";
import { openDialog } from "../../app/elements/dialog.ts";
import { codeIn } from "../../app/engine/program-file.ts";
import { imported, importedCode, setImportedCode } from "../../app/progress/imported-code.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { fileName, save } from "../../base/run-file.ts";
import { tracked } from "../../base/settled.ts";
import { textIn } from "../../base/text.ts";
import { whyUnreadable } from "../../base/unreadable.ts";
import { copyable } from "../../ui/fields.ts";
import { openMenu } from "../../ui/menu.ts";
import { earlierDraft, labelOf, otherDrafts, previousTitle } from "./other-drafts.ts";
import { downloadStandalone, runsStandalone } from "./standalone.ts";

type App = Parts<"wasm" | "run" | "caption" | "look" | "code">;

/** The largest file that the editor opens. *Run* has a lower limit, and says so. */
const FILE_BYTES_MAX = 1 << 18;
/** The characters of code that a menu item quotes. */
const NOTE_MAX = 40;

export function openFileMenu(app: App, at: Element) {
  const { text, program, drafts } = app.code;
  const workload = program?.workload ?? "";
  const name = `${fileName(app.run.scenario?.id || workload)}.js`;
  const replacing = (label: string, other: string | null) => ({
    label,
    offered: other !== null && other !== text,
    run: () => replace(app, other ?? text),
  });
  const items = [
    { label: t("Save as a file"), run: () => saveCode(name, text) },
    {
      label: t("Download as a Maelstrom program"),
      offered: runsStandalone(workload),
      run: () => downloadStandalone(text, workload),
    },
    { label: t("Open a file…"), run: () => chooseFile(app) },
    replacing(t("Back to the starting code"), app.lab?.exercise()?.code ?? null),
    replacing(continueLabel(app), drafts.previous),
    replacing(t("Open my earlier code"), earlierDraft(app)),
    replacing(t("Restore the replaced code"), drafts.replaced),
    { label: t("Restore older code…"), offered: olderTexts(app).length > 0, run: () => chooseOlder(app, at) },
    ...importedCode(drafts.key).map((_, n) => ({
      label: t("Swap with other version {n}", { n: n + 1 }),
      run: () => swap(app, n),
    })),
    { label: t("Copy from another exercise…"), offered: otherDrafts(app).length > 0, run: () => chooseDraft(app, at) },
  ];
  openMenu(t("Code"), items, at);
}

export const continueLabel = (app: App) => t('Continue my code from "{title}"', { title: previousTitle(app) });

function chooseDraft(app: App, at: Element) {
  const items = otherDrafts(app).map((draft) => ({ ...labelOf(app, draft), run: () => replace(app, draft.text) }));
  openMenu(t("Copy from another exercise…"), items, at);
}

const olderTexts = ({ code: { drafts } }: App) =>
  allTexts(drafts.key).filter((text) => text !== drafts.text && text !== drafts.replaced);

/** A text is named by its first line that the editor's text lacks. */
function chooseOlder(app: App, at: Element) {
  const linesOf = (text: string) => text.split("\n").map((line) => line.trim());
  const shown = new Set(["", ...linesOf(app.code.text)]);
  const items = olderTexts(app).map((text) => ({
    label: t("{n} {n|line|lines}", { n: linesOf(text.trimEnd()).length }),
    note: linesOf(text)
      .find((line) => !shown.has(line))
      ?.slice(0, NOTE_MAX),
    run: () => replace(app, text),
  }));
  openMenu(t("Restore older code…"), items, at);
}

function saveCode(name: string, text: string) {
  save(name, "text/javascript", text);
  // A frame cannot find out whether its sandbox has blocked the download.
  if (parent !== window) offerCopy(text, t("If no file was saved, this page blocks downloads. Copy the code instead."));
}

export function offerCopy(text: string, reason: string) {
  openDialog(t("Keep your code"), () => [
    h("p", null, reason),
    copyable(t("Code"), h("textarea", { readonly: true, rows: 3 }, text)),
  ]);
}

function chooseFile(app: App) {
  const input = h("input", { type: "file", accept: ".js,.mjs,.txt" });
  input.onchange = () => input.files?.[0] && openCodeFile(app, input.files[0]);
  input.click();
}

/** Puts a file's text into the editor, without running it. */
export async function openCodeFile(app: App, file: File) {
  const text = file.size > FILE_BYTES_MAX ? null : await tracked(textIn(file)).catch(() => null);
  if (typeof text !== "string") {
    app.code.refusal = text
      ? whyUnreadable(file.name, text)
      : t("{file} is too large, or is not a text file.", { file: file.name });
    return app.changed("code");
  }
  replace(app, codeIn(text.replace(/\r\n?/g, "\n")));
}

/** Replaces the editor's text, which stays restorable unless the File menu offers it anyway. */
export function replace(app: App, text: string) {
  const before = app.code.text;
  app.code.edit(text);
  app.look.openCode("code");
  if (before === text || [app.lab?.exercise()?.code, app.code.drafts.previous].includes(before)) return;
  app.code.drafts.replaced = before;
  app.changed("code");
  app.caption.say(t("The File menu can restore the code that was replaced."));
}

/** The editor's text takes the place of the imported one, so that the reader can look at all versions and lose none. */
function swap({ code, look }: App, n: number) {
  const { drafts, text } = code;
  const versions = importedCode(drafts.key);
  const [other = text] = versions.splice(n, 1, text);
  code.edit(other);
  look.openCode("code");
  // A full storage keeps the imported text. The editor's text is then stored as replaced code, or a warning appears.
  setImportedCode(drafts.key, versions, drafts.isStored);
  if (imported.isUnsaved(drafts.key)) drafts.replaced = text;
}
