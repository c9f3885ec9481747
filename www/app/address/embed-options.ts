/**
 * An embed's query options: `?story=1&actions=1&views=1&theme=dark&lang=de&picture=raft/leader-crash`.
 * `&parent=https://course.example` enables messaging, and `&slides=1` is for slide decks. The hash names the run, as usual.
 */

import { IS_ONE_FILE, pageUrl } from "../../base/download/files.ts";
import { isPublished } from "../../base/published.ts";
import type { Lab } from "../../netsplit.js";
import type { OpenRun } from "../run/run.ts";
import { HOME, isLink, parseAddress } from "./address.ts";

export type Theme = "light" | "dark" | "system";

export type EmbedOptions = {
  /** Show the scenario's question and steps. Null leaves it to the run; see `partsOf`. */
  story: boolean | null;
  /** Show the fault toolbar. */
  actions: boolean | null;
  /** The names of the only actions allowed, or null for all. */
  allowed: string[] | null;
  /** The time to open at and the earliest to go to, or null for the run's own opening. */
  from_us: number | null;
  /** The latest time to go to. */
  to_us: number;
  /** Show the view tabs. */
  views: boolean;
  /** Open with the algorithm beside the picture. */
  algorithm: boolean;
  /** The only origin that may send and receive messages. */
  parent: string | null;
  /** Play while the embed's slide is shown. */
  slides: boolean;
  /** Let Play and a clicker perform the lesson's steps. */
  performs: boolean;
  /** Offer links to the full lab and to other scenarios. */
  links: boolean;
  /** The scenario shown on the poster, or `none` for an empty poster. With null, the lab loads without a press. */
  picture: string | null;
  /** `light`, `dark`, or null for the system theme. */
  theme: "light" | "dark" | null;
  /** Names of parameters with invalid values. */
  wrong: string[];
};

/** Parameters that only the embed reads. */
export const NAMES = [
  "story",
  "actions",
  "from",
  "to",
  "views",
  "algorithm",
  "parent",
  "slides",
  "perform",
  "picture",
  "reader",
  "storage",
  "links",
  "cores",
];

export function readOptions(search: string, hash: string): EmbedOptions {
  const query = new URLSearchParams(search);
  const wrong: string[] = [];
  const read = (name: string, fits: (value: string) => boolean) => {
    const values = query.getAll(name);
    const value = values.length === 1 && fits(values[0] ?? "") ? values[0] : null;
    if (values.length > 0 && value === null) wrong.push(name);
    return value ?? null;
  };
  const flag = (name: string) => read(name, isFlag) === "1";
  const story = read("story", isFlag);
  const actions = read("actions", (value) => isFlag(value) || NAME_LIST.test(value));
  const from_us = microseconds(read("from", (value) => microseconds(value) !== null));
  const to_us = microseconds(read("to", (value) => (microseconds(value) ?? 0) > (from_us ?? 0)));
  const theme = query.get("theme");
  // A scenario's picture shows its own opening, which may lie outside the range.
  const picture = read("picture", isId) ?? (from_us === null && to_us === null ? pictured(hash) : null);
  // Posters are drawn with their answers.
  const hasPosters = (IS_ONE_FILE || isPublished()) && query.get("answers") !== "0";
  return {
    story: story === null ? null : story === "1",
    actions: actions === null ? null : actions !== "0" && actions !== "none",
    allowed: actions === null || isFlag(actions) ? null : actions === "none" ? [] : actions.split(","),
    from_us,
    to_us: to_us ?? Infinity,
    views: flag("views"),
    algorithm: flag("algorithm"),
    parent: read("parent", isOrigin),
    slides: flag("slides"),
    performs: read("perform", isFlag) !== "0",
    links: read("links", isFlag) !== "0",
    picture: hasPosters || picture === "none" ? picture : null,
    theme: theme === "light" || theme === "dark" ? theme : null,
    wrong,
  };
}

/**
 * Which optional parts an embed shows, unless they are turned off. A challenge or an exercise has both. A playground has the actions,
 * and its card takes the story's place.
 */
export function partsOf({ story, actions }: EmbedOptions, run: OpenRun | undefined) {
  if (run && run.traits.panel !== "story") return { story: false, actions: actions ?? hasButtonsByDefault(run) };
  const isTask = run?.traits.isTask ?? false;
  return { story: story ?? isTask, actions: actions ?? isTask };
}

/** A bare system id has no scenario. Its published embeds leave `actions` out to mean no buttons. */
export const hasButtonsByDefault = ({ traits, lab }: OpenRun) => traits.hasQuickButtons && Boolean(lab?.scenario());

/** The time at which an embed opens this run, or null for its cursor. A link to the very start would show no running node. */
export function openingOf(lab: Lab, { from_us, to_us }: Pick<EmbedOptions, "from_us" | "to_us">): number | null {
  const { at_us, event } = lab.cursor();
  if (from_us !== null) return from_us;
  if (event === 0) return Math.min(lab.scenario()?.start_us ?? 0, to_us);
  return at_us > to_us ? to_us : null;
}

const isFlag = (text: string) => text === "0" || text === "1";

const NAME_LIST = /^[a-z][a-z0-9_-]*(,[a-z][a-z0-9_-]*)*$/;

/** The latest time of a range, which bounds the work of opening at it. */
export const TIME_MAX_US = 86_400e6;

/** Reads a time such as `1.5`, `1.5s` or `800ms`. */
function microseconds(text: string | null): number | null {
  const [, figure, unit] = /^(\d+(?:\.\d+)?)(s|ms)?$/.exec(text ?? "") ?? [];
  const us = Math.round(Number(figure) * (unit === "ms" ? 1e3 : 1e6));
  return us <= TIME_MAX_US ? us : null;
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
  for (const name of ["lang", "theme", "view", "answers", "model"]) {
    const value = query.get(name);
    if (value !== null) url.searchParams.set(name, value);
  }
  url.hash = hash;
  return url.href;
}
