/** The options that a code fence or a figure passes on to its embed, and the check of their values. */

import { LANGUAGES, t } from "./words.ts";

const FLAG = [/^[01]$/, "1"] as const;
const TIME = [/^\d+(\.\d+)?(s|ms)?$/, "1.5s"] as const;

/** Each option's values, and an example. */
export const OPTIONS = {
  story: FLAG,
  actions: [/^([01]|[a-z][\w-]*(,[a-z][\w-]*)*)$/, "crash,restart"],
  view: [/^[a-z][a-z-]*$/, "cluster"],
  views: FLAG,
  algorithm: FLAG,
  perform: FLAG,
  answers: FLAG,
  model: [/^[a-z][a-z-]*$/, "causal"],
  from: TIME,
  to: TIME,
  theme: [/^(light|dark)$/, "dark"],
  lang: [new RegExp(`^(${LANGUAGES.join("|")})$`), "en"],
  height: [/^(2[89]\d|[3-9]\d\d|[1-9]\d{3})$/, "480"],
  figure: FLAG,
  servers: [/^[1-9]\d{0,2}$/, "3"],
  logs: FLAG,
  caption: FLAG,
  time: FLAG,
  loop: FLAG,
} as const;

export type OptionName = keyof typeof OPTIONS;

/** The options that an embed lacks. */
export const ONLY_FOR_FIGURES: OptionName[] = ["servers", "logs", "caption", "time", "loop"];
export const OF_FIGURES: OptionName[] = [
  ...ONLY_FOR_FIGURES,
  "view",
  "algorithm",
  "answers",
  "model",
  "perform",
  "height",
  "theme",
  "lang",
];

/** A scenario's id, perhaps with a seed or a famous failure. */
export const SCENARIO = /^[a-z0-9-]+(\/[a-z0-9-]+)?(\?(seed=\d{1,19}|show=[a-z0-9-]+))?$/;

/** Brings the forms that HTML and frameworks write into the one that `OPTIONS` lists, such as `loop="true"` and `lang="en-US"`. */
export function plainValue(name: OptionName, written: string) {
  const value = written.trim();
  const word = value.toLowerCase();
  if (OPTIONS[name] === FLAG && ["", "true", name].includes(word)) return "1";
  if (OPTIONS[name] === FLAG && word === "false") return "0";
  if (name === "lang") return word.replace(/[-_].*/, "");
  if (name === "height") return word.replace(/(?<=\d)px$/, "");
  return name === "theme" ? word : value;
}

export const isLessonFile = (source: string) => /\.toml$/i.test(source);

export const invalidValue = (example: string) => t("This value is not valid. For example, write {example}.", { example });
