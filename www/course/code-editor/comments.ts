/**
 * The comments of the first exercise in the reader's language. A run's code is part of its plan, which has no language. So only the
 * editor translates the starting code, and the translation becomes the reader's code with the first edit.
 */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";

type App = Parts<"code">;

const translations = () =>
  [
    ["// Every server runs this code.", t("Every server runs this code.")],
    ["// The handler gets the message and its sender.", t("The handler gets the message and its sender.")],
    ["// The object that it returns is the reply.", t("The object that it returns is the reply.")],
    ["// The picture shows this beside the server.", t("The picture shows this beside the server.")],
  ] as const;

/** Code that lacks one of the comments stays as it is, so that it never has two languages. */
export function withTranslatedComments(code: string) {
  let translated = code;
  for (const [english, translation] of translations()) {
    if (!code.includes(english)) return code;
    translated = translated.replace(english, `// ${translation}`);
  }
  return translated;
}

/** The editor's text for the reader's code. */
export const shownText = ({ code, lab }: App) =>
  code.text === lab?.exercise()?.code ? withTranslatedComments(code.text) : code.text;

/** Takes the editor's text as the reader's code, unless it is only the translation. */
export function acceptEdit(app: App, text: string) {
  if (text !== shownText(app)) app.code.edit(text);
}
