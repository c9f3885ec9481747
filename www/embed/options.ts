/**
 * What the query of an embed asks for: `?story=1&actions=1&views=1&theme=dark&lang=de&picture=raft/leader-crash`, and
 * `&parent=https://course.example` for a page that talks to it, `&slides=1` for one of slides. The run itself stands behind
 * `#`, as everywhere.
 */

import { HOME, isLink, parseAddress } from "../app/address.ts";

export type EmbedOptions = {
  /** With the scenario's question and steps. */
  story: boolean;
  /** With the row of what can be broken. */
  actions: boolean;
  /** With the choice of views. */
  views: boolean;
  /** Origin of the one page that may send messages and gets them. */
  parent: string | null;
  /** Plays while the slide that it stands on is shown. */
  slides: boolean;
  /** The scenario whose picture stands there before Play. */
  picture: string | null;
  /** `light` or `dark`, or as the system wants it. */
  theme: string | null;
  /** Names of parameters whose value cannot be used. */
  wrong: string[];
};

/** Parameters that the lab leaves to its embed. */
export const NAMES = ["story", "actions", "views", "parent", "slides", "picture"];

export function readOptions(search: string, hash: string): EmbedOptions {
  const query = new URLSearchParams(search);
  const wrong: string[] = [];
  const read = (name: string, fits: (value: string) => boolean) => {
    const values = query.getAll(name);
    const value = values.length === 1 && fits(values[0] ?? "") ? values[0] : null;
    if (values.length > 0 && value === null) wrong.push(name);
    return value ?? null;
  };
  const flag = (name: string) => read(name, (value) => value === "0" || value === "1") === "1";
  const theme = query.get("theme");
  return {
    story: flag("story"),
    actions: flag("actions"),
    views: flag("views"),
    parent: read("parent", isOrigin),
    slides: flag("slides"),
    picture: read("picture", isId) ?? pictured(hash),
    theme: theme === "light" || theme === "dark" ? theme : null,
    wrong,
  };
}

/** The scenario that it names. Links and empty clusters have no picture. */
function pictured(hash: string): string | null {
  if (isLink(hash)) return null;
  const { scenario } = parseAddress(hash);
  return scenario === null ? HOME : isId(scenario) && scenario.includes("/") ? scenario : null;
}

const isId = (text: string) => /^[a-z0-9-]{1,40}(\/[a-z0-9-]{1,80})?$/.test(text);

/** @param text scheme, host and port of a page, and nothing else */
export function isOrigin(text: string) {
  try {
    const url = new URL(text);
    return url.origin === text && (url.protocol === "https:" || url.protocol === "http:");
  } catch {
    return false;
  }
}

/**
 * Attributes of a link to it.
 * @param hash what to open there
 */
export function fullLab(hash: string) {
  return { class: "full-lab", href: addressOf(hash), target: "_blank", rel: "noopener" };
}

export function addressOf(hash: string) {
  const url = new URL("../", import.meta.url);
  const query = new URLSearchParams(location.search);
  for (const name of ["lang", "theme", "view"]) {
    const value = query.get(name);
    if (value !== null) url.searchParams.set(name, value);
  }
  url.hash = hash;
  return url.href;
}
