/**
 * The language of the page. English stands where it is used, `t("Send a request…")`; every other language is one file,
 * `data/words/<code>.json`, which is loaded on demand:
 *
 * - `page`: what the page says itself, by its English text;
 * - `lab`: the lab's sentences by their keys, and the scenarios' texts; they are handed on to the lab;
 * - `rules`: what the comments of the protocols' rules say.
 *
 * A module that imports this one is not run before the language that the page opens with is there.
 */

import { stored } from "../app/preferences.ts";
import type { Lang } from "../netsplit.js";

type Texts = { page: Record<string, string>; lab: Record<string, string>; rules: Record<string, string> };

/** All languages, each by its own name. */
export const LANGUAGES = { en: "English", de: "Deutsch" } as Record<Lang, string>;

const ENGLISH = { page: {}, lab: {}, rules: {} };

let code: Lang = "en";
let texts: Texts = ENGLISH;

/** The code of the language, as `Intl` and HTML's `lang` take it. */
export const language = () => code;

/** What the lab must be told to speak it. */
export const labTexts = () => texts.lab;
/** What is said of rules, by their names. */
export const ruleTexts = () => texts.rules;

async function textsIn(wanted: Lang): Promise<Texts> {
  const response = await fetch(new URL(`../data/words/${wanted}.json`, import.meta.url));
  if (!response.ok) throw new Error(`the language cannot be loaded: ${response.status}`);
  return response.json();
}

/**
 * A text of the page: `{name}` stands for an argument, `{n|event|events}` for a word that follows a number. Numbers are
 * written as the language writes them; pass a string to control the digits.
 * `#word` at the end is not shown: it tells two texts apart that are the same in English only.
 */
export function t(english: string, args: Record<string, string | number> = {}) {
  const template = texts.page[english] ?? english.replace(/#\w+$/, "");
  return template.replace(/\{(\w+)(?:\|([^|}]*)\|([^|}]*))?\}/g, (all, name: string, one, many) => {
    const value = args[name];
    if (value === undefined) return all;
    if (one !== undefined) return value === 1 ? one : many;
    return typeof value === "number" ? numbers(value) : value;
  });
}

/** Numbers in the page's texts: with the language's marks. */
let format: { code: Lang; format: Intl.NumberFormat } | null = null;

export function numbers(value: number) {
  if (format?.code !== code) format = { code, format: new Intl.NumberFormat(code) };
  return format.format.format(value);
}

/**
 * Loads a language; if that fails, the page goes on in the one it has.
 * @returns whether the page speaks it now
 */
export async function speak(wanted: Lang): Promise<boolean> {
  try {
    texts = wanted === "en" ? ENGLISH : await textsIn(wanted);
  } catch {
    return false;
  }
  code = wanted;
  document.documentElement.lang = code;
  return true;
}

/** Says the names of the regions that stand in the page's HTML. */
export function nameRegions(root: Element) {
  for (const region of root.querySelectorAll("[data-label]")) {
    region.setAttribute("aria-label", t((region as HTMLElement).dataset.label ?? ""));
  }
}

/** Keeps the language in the address: `?lang=de`. */
export function keepInAddress() {
  const url = new URL(location.href);
  url.searchParams.set("lang", code);
  history.replaceState(history.state, "", url);
}

/** What the address asks for, or the visitor chose, or the browser prefers. */
function preferred() {
  const known = (each: string): each is Lang => Object.hasOwn(LANGUAGES, each);
  const asked = [new URLSearchParams(location.search).get("lang"), stored().lang, ...navigator.languages];
  return asked.map((each) => each?.split("-")[0] ?? "").find(known) ?? "en";
}

if (preferred() !== "en") await speak(preferred());
