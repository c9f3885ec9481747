// Replaces the page's base/language.ts in the package, which has no document and no translation files.

export const language = () => "en";

/** Inserts the arguments into an English text. */
export const t = (english, args = {}) => english.replace(/\{(\w+)\}/g, (_, name) => args[name]);
