/** Reads the text of a `netsplit` code fence: a scenario's id or a lesson file's path, then one `name: value` per line. */

import {
  invalidValue,
  isLessonFile,
  OF_FIGURES,
  ONLY_FOR_FIGURES,
  OPTIONS,
  type OptionName,
  plainValue,
  SCENARIO,
} from "./options.ts";
import { settingsIn } from "./source-settings.ts";
import { t } from "./words.ts";

/** `line` counts from 1, and `source` is the text of that line. */
export type Line = { line: number; source: string };
export type Mistake = Line & { message: string };
export type Fence = { target: Line; isFile: boolean; isFigure: boolean; options: Record<string, string> };

export const linesOf = (text: string): Line[] =>
  text.split(/\r\n?|\n/).map((source, n) => ({ line: n + 1, source: source.trim() }));

export function readFence(text: string): Fence | Mistake {
  const [target = { line: 1, source: "" }, ...rest] = linesOf(text).filter(({ source }) => source !== "");
  const isFigure = rest.some(({ source }) => /^figure\s*[:=]\s*(1|true)$/.test(source));
  const run = isFigure ? settingsIn(target.source).run : target.source;
  const isFile = isLessonFile(run);
  if (!isFile && !SCENARIO.test(run))
    return { ...target, message: t("Begin with a scenario's id, or with the path of a lesson file that ends in .toml.") };
  const ofEmbeds = (Object.keys(OPTIONS) as OptionName[]).filter((name) => !ONLY_FOR_FIGURES.includes(name));
  const names: OptionName[] = isFigure ? ["figure", ...OF_FIGURES] : ofEmbeds;
  const options: Record<string, string> = {};
  for (const line of rest) {
    const [, writtenName, writtenValue = ""] = /^(\w+)\s*[:=](.*)$/.exec(line.source) ?? [];
    const name = names.find((each) => each === writtenName);
    if (!name) return { ...line, message: t("Expected one of these options: {names}.", { names: names.join(", ") }) };
    const [values, example] = OPTIONS[name];
    const value = writtenValue.trim() && plainValue(name, writtenValue.replace(/\s/g, ""));
    if (!values.test(value)) return { ...line, message: invalidValue(`${name}: ${example}`) };
    if (name !== "figure") options[name] = value;
  }
  return { target, isFile, isFigure, options };
}
