/**
 * An embed's query options: `?story=1&actions=1&views=1&theme=dark&lang=de&picture=raft/leader-crash`.
 * `&parent=https://course.example` enables messaging, and `&slides=1` is for slide decks. The hash names the run, as usual.
 */

import { HOME, isLink, parseAddress } from "../app/address.ts";
import { pageUrl } from "../app/files.ts";

export type EmbedOptions = {
  /** Show the scenario's question and steps. */
  story: boolean;
  /** Show the fault toolbar. */
  actions: boolean;
  /** Show the view tabs. */
  views: boolean;
  /** The only origin that may send and receive messages. */
  parent: string | null;
  /** Play while the embed's slide is shown. */
  slides: boolean;
  /** Let Play and a clicker perform the lesson's steps. */
  performs: boolean;
  /** The scenario shown on the poster. */
  picture: string | null;
  /** `light`, `dark`, or null for the system theme. */
  theme: string | null;
  /** Names of parameters with invalid values. */
  wrong: string[];
};

/** Parameters that only the embed reads. */
export const NAMES = ["story", "actions", "views", "parent", "slides", "perform", "picture"];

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
    performs: read("perform", (value) => value === "0" || value === "1") !== "0",
    picture: read("picture", isId) ?? pictured(hash),
    theme: theme === "light" || theme === "dark" ? theme : null,
    wrong,
  };
}

/** The hash's scenario, if it has a picture. Links and empty clusters have none. */
function pictured(hash: string): string | null {
  if (isLink(hash)) return null;
  const { scenario } = parseAddress(hash);
  return scenario === null ? HOME : isId(scenario) && scenario.includes("/") ? scenario : null;
}

const isId = (text: string) => /^[a-z0-9-]{1,40}(\/[a-z0-9-]{1,80})?$/.test(text);

/** Whether the text is only a scheme, host and port. */
export function isOrigin(text: string) {
  try {
    const url = new URL(text);
    return url.origin === text && (url.protocol === "https:" || url.protocol === "http:");
  } catch {
    return false;
  }
}

/** Attributes of a link that opens `hash` in the full lab. */
export function fullLab(hash: string) {
  return { class: "full-lab", href: addressOf(hash), target: "_blank", rel: "noopener" };
}

export function addressOf(hash: string) {
  const url = pageUrl("");
  const query = new URLSearchParams(location.search);
  for (const name of ["lang", "theme", "view"]) {
    const value = query.get(name);
    if (value !== null) url.searchParams.set(name, value);
  }
  url.hash = hash;
  return url.href;
}
