/** Reads the text of a `netsplit` code fence: a scenario's id or a lesson file's path, then one `name: value` per line. */

import { LANGUAGES, t } from "./words.ts";

/** `line` counts from 1, and `source` is the text of that line. */
export type Line = { line: number; source: string };
export type Mistake = Line & { message: string };
export type Fence = { target: Line; isFile: boolean; options: Record<string, string> };

const FLAG = [/^[01]$/, "1"] as const;
const TIME = [/^\d+(\.\d+)?(s|ms)?$/, "1.5s"] as const;

/** Each option's values, and an example. */
const OPTIONS: Record<string, readonly [RegExp, string]> = {
  story: FLAG,
  actions: [/^([01]|[a-z][\w-]*(,[a-z][\w-]*)*)$/, "crash,restart"],
  view: [/^[a-z][a-z-]*$/, "cluster"],
  views: FLAG,
  perform: FLAG,
  answers: FLAG,
  model: [/^[a-z][a-z-]*$/, "causal"],
  from: TIME,
  to: TIME,
  theme: [/^(light|dark)$/, "dark"],
  lang: [new RegExp(`^(${LANGUAGES.join("|")})$`), "en"],
  height: [/^(2[89]\d|[3-9]\d\d|[1-9]\d{3})$/, "480"],
};

export const linesOf = (text: string): Line[] =>
  text.split(/\r\n?|\n/).map((source, n) => ({ line: n + 1, source: source.trim() }));

export function readFence(text: string): Fence | Mistake {
  const [target = { line: 1, source: "" }, ...rest] = linesOf(text).filter(({ source }) => source !== "");
  const isFile = /\.toml$/i.test(target.source);
  if (!isFile && !/^[a-z0-9-]+(\/[a-z0-9-]+)?(\?seed=\d{1,19})?$/.test(target.source))
    return { ...target, message: t("Begin with a scenario's id, or with the path of a lesson file that ends in .toml.") };
  const options: Record<string, string> = {};
  for (const line of rest) {
    const [, name = "", written = ""] = /^(\w+)\s*[:=](.*)$/.exec(line.source) ?? [];
    const [values, example] = (Object.hasOwn(OPTIONS, name) && OPTIONS[name]) || [];
    const value = written.replace(/\s/g, "");
    if (!values)
      return { ...line, message: t("Expected one of these options: {names}.", { names: Object.keys(OPTIONS).join(", ") }) };
    if (!values.test(value))
      return {
        ...line,
        message: t("This value is not valid. For example, write {example}.", { example: `${name}: ${example}` }),
      };
    options[name] = value;
  }
  return { target, isFile, options };
}
