/** The file with the reader's progress and code. docs/course.md describes its format. */

import { t } from "../../base/language.ts";
import { count } from "../../base/words.ts";
import { allTexts, replaced, texts } from "../code/drafts.ts";
import { imported, importedCode, setImportedCode } from "./imported-code.ts";
import { finish, finishedIds, isUnsaved } from "./progress.ts";

/** `code` has the texts of each exercise, with the editor's first. */
export type Progress = { finished: string[]; code: Record<string, string[]> };

/** The key that marks the file. Its value is the format's version. */
const MARK = "netsplit-progress";
const FINISHED_MAX = 10_000;
const TEXTS_MAX = 1000;

/** @param head the start of a file */
export const isProgress = (head: string) => /^\s*\{/.test(head) && head.includes(`"${MARK}"`);

/** All different texts that this browser has for an exercise. */
const codeOf = (key: string) => [...new Set([...allTexts(key), ...importedCode(key)])];

export function progressText() {
  const drafted = [...texts.keys(), ...replaced.keys()].map((key) => key.replace(/^\w+[ .]/, ""));
  const code = Object.fromEntries([...drafted, ...imported.keys()].sort().map((key) => [key, codeOf(key)]));
  return JSON.stringify({ [MARK]: 1, finished: finishedIds().sort(), code }, null, 2);
}

/**
 * Returns the file's content, or the sentence that says what is wrong with it.
 * @param file its name
 */
export function readProgress(file: string, text: string): Progress | string {
  let json: Record<string, unknown>;
  try {
    json = Object(JSON.parse(text));
  } catch (error) {
    return t("{file} is not JSON: {why}", { file, why: (error as Error).message });
  }
  const { [MARK]: version, finished = [], code = {} } = json;
  if (version === undefined) return t("{file} was not made by Export. It lacks the key {key}.", { file, key: MARK });
  if (version !== 1)
    return t("{file} has format version {version}, but this lab reads only version 1.", {
      file,
      version: JSON.stringify(version),
    });
  if (typeof code !== "object" || code === null || Array.isArray(code))
    return t("In {file}, {key} must be an object with a list for each exercise.", { file, key: "code" });
  const checkList = (key: string, list: unknown, max: number) =>
    Array.isArray(list) && list.length <= max && list.every((each) => typeof each === "string")
      ? null
      : t("In {file}, {key} must be a list of at most {n} texts.", { file, key, n: count(max) });
  const problems = Object.entries(code).map(([key, list]) => checkList(`code["${key}"]`, list, TEXTS_MAX));
  return checkList("finished", finished, FINISHED_MAX) ?? problems.find(Boolean) ?? ({ finished, code } as Progress);
}

/**
 * Adds a file's content to what the browser has, and replaces nothing.
 * @returns `further`: the exercises whose File menu has got texts; `isStored`: false if the browser has refused any of it
 */
export function mergeProgress({ finished, code }: Progress) {
  finish(...finished);
  const further: string[] = [];
  for (const [key, all] of Object.entries(code)) {
    if (texts.get(`mine ${key}`) === null) texts.set(`mine ${key}`, all[0] ?? null);
    const known = codeOf(key);
    const others = [...new Set(all)].filter((text) => !known.includes(text));
    if (others.length === 0) continue;
    setImportedCode(key, [...importedCode(key), ...others]);
    further.push(key);
  }
  const isRefused = (key: string) => texts.isUnsaved(`mine ${key}`) || imported.isUnsaved(key);
  return { further, isStored: !finished.some(isUnsaved) && !Object.keys(code).some(isRefused) };
}
