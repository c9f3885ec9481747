// Merges the files of a language into what www/base/language.ts loads.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * The page's texts in a language, with those of some systems.
 * @param {string} root the repository
 * @param {string} lang the language's code
 * @param {string[]} systems the systems' folders; all by default
 * @param {string[]} [owners] the only ones of them whose scenarios are needed
 */
export function textsIn(root, lang, systems = readdirSync(join(root, "src/systems")), owners = systems) {
  const { page } = JSON.parse(readFileSync(join(root, "www/data/words", `${lang}.json`), "utf8"));
  const texts = { page, lab: {} };
  const crates = ["kit/words", ...systems.map((system) => `systems/${system}/lab`)];
  for (const file of crates.map((crate) => join(root, "src", crate, `words.${lang}.json`)).filter(existsSync)) {
    const { lab } = JSON.parse(readFileSync(file, "utf8"));
    // Only a scenario's keys begin with a system and a slash. Only the full module has the interview questions, and the
    // algorithms' texts have files of their own.
    const isOfModule = (key) => (/^\w+\//.test(key) ? owners.includes(key.split("/")[0]) : !/^(interview|algorithm)\./.test(key));
    const isNeeded = ([key]) => owners === systems || isOfModule(key);
    Object.assign(texts.lab, Object.fromEntries(Object.entries(lab).filter(isNeeded)));
  }
  return texts;
}
