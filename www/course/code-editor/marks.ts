/** The lines that the open run points at. The run numbers the lines of the code that it runs, which the reader may have edited since. */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { list } from "../../base/words.ts";
import type { ProgramError, ProgramMessage } from "../../netsplit.js";
import type { Clue } from "./clues.ts";
import { withTranslatedComments } from "./comments.ts";

type App = Parts<"run" | "look" | "code">;

/** `line` counts from 1, in the editor's text. */
export type Mark = { kind: "clue" | "sent" | "error"; line: number; text: string };

const linesOf = (text: string) => withTranslatedComments(text).split(/\r\n?|\n/);

/** Whether the editor's text differs from the code of the open run. */
export const isEdited = ({ code }: App) => code.text !== code.program?.code;

/** The editor's number for a line of the run's code. Null if the line lies within the edited stretch. */
export function lineInEditor({ code }: App, line: number | null): number | null {
  const [ran, shown] = [linesOf(code.program?.code ?? ""), linesOf(code.text)];
  if (!line || line > ran.length) return null;
  if (ran.slice(0, line).every((text, n) => text === shown[n])) return line;
  const moved = line + shown.length - ran.length;
  return ran.slice(line - 1).every((text, n) => text === shown[moved - 1 + n]) ? moved : null;
}

export const selectedMessage = ({ look, run }: App) => run.need().programMessage(look.selected ?? "");

export const errorText = ({ nodes, text }: ProgramError) => `${list(nodes)}: ${text}`;

/** The marks, the most important one first. An edit anywhere may have fixed an error, so edited code has none. */
export function marksOf(app: App, clue: Clue | null, message: ProgramMessage | null, errors: ProgramError[]): Mark[] {
  const mark = (kind: Mark["kind"], ran: number | null, text: string) => {
    const line = lineInEditor(app, ran);
    return line === null ? [] : [{ kind, line, text }];
  };
  const firstOfLine = errors.filter((error) => error === errors.find(({ line }) => line === error.line));
  // A missing reply, for example, leaves no message to point at.
  const failed = clue || message || errors.length > 0 ? null : app.run.need().failedLine();
  return [
    ...(clue ? mark("clue", clue.line, clue.label) : mark("sent", message?.line ?? null, t("sent the selected message"))),
    ...(failed ? mark("clue", failed.line, failed.text.replace(/\. .*/, "")) : []),
    ...(isEdited(app) ? [] : firstOfLine.flatMap((error) => mark("error", error.line, errorText(error)))),
  ];
}
