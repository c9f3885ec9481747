/** The texts of the scripts that run in other pages, and so cannot load a language. */

/** From `scripts/site/bundle.mjs`: the translations of the script's texts, by language. */
declare const TEXTS: Record<string, Record<string, string>>;

export const LANGUAGES = ["en", ...Object.keys(TEXTS)];

/** The page's language, or else the browser's. */
export const language =
  [document.documentElement.lang, ...navigator.languages]
    .map((each) => each.split("-")[0] ?? "")
    .find((each) => LANGUAGES.includes(each)) ?? "en";

export const t = (english: string, args: Record<string, string | number> = {}) =>
  (TEXTS[language]?.[english] ?? english).replace(/\{(\w+)\}/g, (_, name: string) => String(args[name]));
