/**
 * URL parsing and formatting. The hash names a scenario (`#raft/leader-crash?seed=7`), a famous failure
 * (`#lock/play?show=paused-holder`), a whole run (`#v1....`, see link.ts) or two compared runs (`#v1....*v1....`). The query
 * holds view settings: `?view=log&tab=events&filter=S3&theme=dark`.
 */

import { LANGUAGES } from "../../base/language.ts";
import type { Level } from "../../netsplit.js";
import type { Tab } from "../run/look.ts";

type Address = {
  /** The scenario id, or null if the URL has none. */
  scenario: string | null;
  /** Decimal digits, or null for the scenario's own. */
  seed: string | null;
  /** The id of a playground's famous failure. */
  show: string | null;
  problems: Problem[];
};

/** An unknown parameter, an invalid value, or the scenario of a broken link. `app/elements/notice.ts` reports it. */
export type Problem = { name: string; value?: string; known?: readonly string[] };

export type LookQuery = {
  view: string | null;
  /** `code` is a tab of the workbench. */
  tab: Tab | "code" | null;
  level: Level | null;
  /** The event list's filter. */
  filter: string | null;
  theme: "light" | "dark" | null;
  /** An item id. Several nodes are written `node:0,3`. */
  select: string | null;
  /** `0` hides the answers. */
  answers?: "0" | "1" | null;
  /** The consistency model of the History view. */
  model?: string | null;
  /** Presentation mode. */
  present: "1" | null;
  /** Legacy form of two compared links, which are now in the hash. */
  compare?: string;
};

/** The default scenario. It comes from the HTML, which contains its opening picture. */
export const HOME = document.documentElement.dataset.home ?? "";
/** The lesson that a newcomer is offered. The page used to open with it, so an address with only a seed still means it. */
export const FIRST_LESSON = document.documentElement.dataset.firstLesson ?? HOME;
export const SEED_MAX = 2n ** 64n - 1n;
/** Allowed values of each query parameter. An empty list allows any text. */
const LOOKS: Record<string, string[]> = {
  // The available views depend on the run.
  view: [],
  tab: ["algorithm", "inspect", "events", "properties", "faults", "settings", "messages", "code"],
  level: ["story", "protocol", "everything"],
  filter: [],
  theme: ["light", "dark"],
  select: [],
  answers: ["0", "1"],
  model: [],
  present: ["1"],
  // Applied before any text is shown; see base/language.ts.
  lang: Object.keys(LANGUAGES),
  compare: [],
};

/** Separates the links of two compared branches. `#A*B` is seen from A, `#A*B*` from B. */
export const BETWEEN = "*";

/** Reduces a comparison's hash to the link of the current branch. */
export function alone(hash: string): string {
  const [a = "", b, fromB] = hash.split(BETWEEN);
  return fromB === undefined ? a : `#${b}`;
}

/** Whether the hash encodes a whole run. */
export const isLink = (hash: string) => /^#v\d+\./.test(hash);

/** Whether the hash encodes a lecturer's track (see app/progress/own-track-link.ts). */
export const isTrackLink = (hash: string) => /^#track\d+\./.test(hash);

/** The id of a lesson file in a lecturer's track begins with this. */
export const OWN_LESSON = "lesson.";

/** The hash of the catalog overlay. Opening it keeps the run. */
export const CATALOGUE = "#scenarios";

export const isCatalogue = (hash: string) => hash === CATALOGUE || hash.startsWith(`${CATALOGUE}?`);

/** The system whose list of lessons a hash names, as `#raft/lessons` does. */
export const systemOfLessons = (hash: string) => /^#([\w-]+)\/lessons$/.exec(hash)?.[1];

/** Whether the hash names a screen that keeps the open run. */
export const isOverlay = (hash: string) => isCatalogue(hash) || systemOfLessons(hash) !== undefined;

export function parseAddress(hash: string): Address {
  const text = hash.replace(/^#/, "");
  const [, path = "", query = ""] = /^([^?]*)\??(.*)/s.exec(text) ?? [];
  const address: Address = { scenario: decode(path) || null, seed: null, show: null, problems: [] };
  for (const [name, value] of new URLSearchParams(query)) {
    if (name === "show") {
      address.show = value;
    } else if (name !== "seed") {
      address.problems.push({ name });
    } else if (/^\d{1,20}$/.test(value) && BigInt(value) <= SEED_MAX) {
      address.seed = value;
    } else {
      address.problems.push({ name, value });
    }
  }
  return address;
}

/** @param elsewhere parameters that other modules read */
export function parseLook(search: string, elsewhere: string[] = []): { look: LookQuery; problems: Problem[] } {
  const look: Record<string, string | null> = {
    view: null,
    tab: null,
    level: null,
    filter: null,
    theme: null,
    select: null,
    present: null,
  };
  const problems: Problem[] = [];
  for (const [name, written] of new URLSearchParams(search)) {
    if (elsewhere.includes(name)) continue;
    // Shared links may have this other name of the tab.
    const value = name === "tab" && written === "rules" ? "algorithm" : written;
    const known = Object.hasOwn(LOOKS, name) ? LOOKS[name] : undefined;
    if (!known) problems.push({ name });
    // A language tag may include a region: `de-AT`.
    else if (known.length === 0 || known.includes(name === "lang" ? value.replace(/-.*/, "") : value)) look[name] = value;
    else problems.push({ name, value, known });
  }
  return { look: look as LookQuery, problems };
}

/**
 * Updates the query's view settings and keeps unknown parameters.
 * @param look a null value restores the default
 */
export function formatLook(
  search: string,
  look: Partial<LookQuery> | Partial<Record<"compare" | "beside" | "lang", string | null>>,
) {
  const query = new URLSearchParams(search);
  for (const [name, value] of Object.entries(look)) {
    // Delete first to get a stable parameter order.
    query.delete(name);
    if (value !== null) query.append(name, value);
  }
  const text = query.toString().replaceAll("%3A", ":").replaceAll("%2C", ",");
  return text && `?${text}`;
}

export function formatAddress(scenario: string, seed: string | null) {
  return `#${scenario}${seed === null ? "" : `?seed=${seed}`}`;
}

/** Includes the path, so that the link is not mistaken for an in-page anchor. */
export function linkTo(scenario: string) {
  return `${location.pathname}${formatLook(location.search, { answers: null, model: null })}${formatAddress(scenario, null)}`;
}

export const linkToLessons = (system: string) => linkTo(`${system}/lessons`);

/** The link to a section of the catalog. */
export const linkToSection = (section: string) => `${location.pathname}${location.search}${CATALOGUE}?section=${section}`;

function decode(text: string) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
