/** Loads the files of an algorithm, which `scripts/site/algorithms.mjs` writes. */

import { fetchFile } from "../../base/download/files.ts";
import { language } from "../../base/language.ts";

/** `texts` is for the lab, and `papers` has each line's citation. */
export type Texts = { texts: Record<string, string>; papers: Record<string, string> };

/** A function, as lines of source text. `head` is its doc comment and signature, and `wrong` has the body of each broken rule. */
export type RustFunction = { file: string; line: number; head: string[]; right: string[]; wrong: Record<string, string[]> };

/** `lines` has the keys of each line's `functions`. */
export type Code = { lines: Record<string, string[]>; functions: Record<string, RustFunction> };

const files: Map<string, unknown> = new Map();

/** Resolves to null if the file cannot be loaded. The next call then tries again. */
async function fetchOnce<File>(name: string): Promise<File | null> {
  try {
    if (!files.has(name)) files.set(name, await (await fetchFile(`data/algorithms/${name}.json`)).json());
    return files.get(name) as File;
  } catch {
    return null;
  }
}

export const fetchTexts = (system: string) => fetchOnce<Texts>(`${system}.${language()}`);

export const fetchCode = (system: string) => fetchOnce<Code>(`${system}.rust`);
