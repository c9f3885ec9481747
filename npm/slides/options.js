// Reads the flags of `netsplit-page slides`. An address that was copied from the page supplies their defaults.

/** @typedef {{ base?: string, lang?: string, view?: string, from?: string, to?: string, algorithm?: boolean, summary?: boolean, "hide-answers"?: boolean }} Flags */

/** The text of a slide's link, in each language of the lab. */
export const LINK_TEXTS = { en: "Open this moment in the lab", de: "Diesen Moment im Labor öffnen" };
/** The options of an address that change its run, or show a second one. */
const REFUSED_OPTIONS = ["servers", "program", "beside", "compare"];
const UNITS_US = { us: 1, ms: 1e3, s: 1e6, min: 60e6, h: 3600e6 };

/** @param {string} source @param {Flags} flags */
export function readOptions(source, flags) {
  const address = webAddress(source);
  // An address on a disk has options too.
  const query = new URLSearchParams(/^[^?#]*(\?[^#]*)#/.exec(source)?.[1]);
  const refused = REFUSED_OPTIONS.find((name) => query.has(name));
  if (refused) throw new Error(`slides cannot follow "${refused}" in an address. Open it, and copy the run's link from Share.`);
  return {
    base: readBase(flags.base ?? address?.href),
    lang: readLanguage(flags.lang ?? query.get("lang") ?? "en"),
    view: flags.view ?? query.get("view") ?? undefined,
    model: query.get("model") ?? undefined,
    from_us: readTime("--from", flags.from ?? embedTime(query.get("from"))),
    to_us: readTime("--to", flags.to ?? embedTime(query.get("to"))),
    algorithm: flags.algorithm ?? false,
    summary: flags.summary ?? false,
    hidesAnswers: flags["hide-answers"] ?? query.get("answers") === "0",
  };
}

/** @param {string} text */
function webAddress(text) {
  return /^\s*https?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : null;
}

/** @param {string | undefined} text */
function readBase(text) {
  if (text === undefined) return null;
  const address = webAddress(text);
  if (!address) throw new Error(`--base must be a whole address, such as https://course.example/netsplit/, not "${text}"`);
  const page = address.origin + address.pathname.replace(/\/embed\.html$/, "/");
  return /(\/|\.html)$/.test(page) ? page : `${page}/`;
}

/** @param {string} tag such as `de` or `de-AT` */
function readLanguage(tag) {
  const [code] = tag.toLowerCase().split(/[-_]/);
  if (!Object.hasOwn(LINK_TEXTS, code)) throw new Error(`--lang must be ${Object.keys(LINK_TEXTS).join(" or ")}, not "${tag}"`);
  return code;
}

/** In an embed's address, a time without a unit is in seconds. @param {string | null} text */
function embedTime(text) {
  return text?.replace(/\d$/, "$&s");
}

/** @param {string} flag @param {string | undefined} text */
function readTime(flag, text) {
  if (text === undefined) return undefined;
  if (text === "0") return 0;
  const match = /^(\d*\.?\d+)\s*(us|ms|s|min|h)$/.exec(text.trim().toLowerCase());
  if (!match) throw new Error(`${flag} must be a time with its unit, such as 2.5s or 300ms, not "${text}"`);
  return Math.round(Number(match[1]) * UNITS_US[match[2]]);
}
