/** Explains an author's mistakes in the page, where they were made. The author's own text stays text. */

import { h } from "../../base/dom.ts";
import { linesOf } from "./fence-text.ts";
import type { Message } from "./frame.ts";
import { t } from "./words.ts";

/** `where` names the place, and `source` is what the author wrote there. */
export type Entry = { where: string; source: string; message: string };

export function mistakesBox(heading: string, entries: Entry[]) {
  const lines = entries.map(({ where, source, message }) =>
    h("p", null, h("strong", null, where), " ", source && h("code", null, source.slice(0, 160)), h("br"), message),
  );
  const box = h("div", { role: "alert" }, h("p", null, heading), lines);
  box.style.cssText = `padding: 0 16px; border: 1px solid #8888; border-left: 4px solid #d9463e; font-size: 16px; text-align: left;
    overflow-wrap: anywhere`;
  for (const line of box.querySelectorAll("p")) line.style.margin = "12px 0";
  return box;
}

/** The mistakes that the embed has found in a lesson file. */
export function entriesOfFile(file: string, text: string, { mistakes = [] }: Message): Entry[] {
  const lines = linesOf(text);
  return mistakes.map(({ line, message, hint }) => ({
    where: t("Line {line} of {file}:", { line, file }),
    source: lines[line - 1]?.source ?? "",
    message: `${message} ${hint}`,
  }));
}
