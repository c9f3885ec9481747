/**
 * The address. Behind `#` stands what is open: in words (`#raft/leader-crash?seed=7`), or a link that carries a whole run
 * (`#v1....`, see link.ts), or two that are compared (`#v1....*v1....`). Behind `?` stands how it is looked at:
 * `?view=log&tab=events&filter=S3&theme=dark`.
 */

import type { Level } from "../netsplit.js";
import { LANGUAGES } from "../ui/language.ts";
import type { Tab } from "./look.ts";

type Address = {
  /** Its id, or null where none is named. */
  scenario: string | null;
  /** Decimal digits, or null for the scenario's own. */
  seed: string | null;
  problems: Problem[];
};

/**
 * Of an address: a name that nobody knows, or what stands there in place of a known value, or the scenario of a link that
 * cannot be opened; `ui/notice.ts` says it.
 */
export type Problem = { name: string; value?: string; known?: readonly string[] };

export type LookQuery = {
  view: string | null;
  tab: Tab | null;
  level: Level | null;
  /** Of the list of events. */
  filter: string | null;
  theme: "light" | "dark" | null;
  /** What the lab names so; several nodes as `node:0,3`. */
  select: string | null;
  /** Presentation mode. */
  present: "1" | null;
  /** Two branches as links, as the page once wrote them: now they stand behind `#`. */
  compare?: string;
};

/** The scenario that opens where none is named: the page tells it, as it holds the picture of it. */
export const HOME = document.documentElement.dataset.home ?? "";
export const SEED_MAX = 2n ** 64n - 1n;
/** What the query may say; an empty list means any text. */
const LOOKS: Record<string, string[]> = {
  // The lab knows which of them a run has.
  view: [],
  tab: ["inspect", "events", "properties", "faults", "rules", "settings"],
  level: ["story", "protocol", "everything"],
  filter: [],
  theme: ["light", "dark"],
  select: [],
  present: ["1"],
  // Spoken before anything is said: see ui/language.ts.
  lang: Object.keys(LANGUAGES),
  compare: [],
};

/** Between the links of two branches that are compared, A and B. `#A*B` is seen from A, `#A*B*` from B. */
export const BETWEEN = "*";

/** The address of the branch that one looks from, if that is of two. */
export function alone(hash: string): string {
  const [a = "", b, fromB] = hash.split(BETWEEN);
  return fromB === undefined ? a : `#${b}`;
}

/** Whether it is a link that carries a run. */
export const isLink = (hash: string) => /^#v\d+\./.test(hash);

/** The address of the catalogue, which lies over the page and leaves the run alone. */
export const CATALOGUE = "#scenarios";

export const isCatalogue = (hash: string) => hash === CATALOGUE || hash.startsWith(`${CATALOGUE}?`);

export function parseAddress(hash: string): Address {
  const text = hash.replace(/^#/, "");
  const [, path = "", query = ""] = /^([^?]*)\??(.*)/s.exec(text) ?? [];
  const address: Address = { scenario: decode(path) || null, seed: null, problems: [] };
  for (const [name, value] of new URLSearchParams(query)) {
    if (name !== "seed") {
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
  for (const [name, value] of new URLSearchParams(search)) {
    if (elsewhere.includes(name)) continue;
    const known = Object.hasOwn(LOOKS, name) ? LOOKS[name] : undefined;
    if (!known) problems.push({ name });
    // A language may be that of a country: `de-AT`.
    else if (known.length === 0 || known.includes(name === "lang" ? value.replace(/-.*/, "") : value)) look[name] = value;
    else problems.push({ name, value, known });
  }
  return { look: look as LookQuery, problems };
}

/**
 * The query with another look; parameters that the lab does not know stay as they are.
 * @param look null: as it is by itself
 */
export function formatLook(search: string, look: Partial<LookQuery> | { compare: null } | { beside: string | null }) {
  const query = new URLSearchParams(search);
  for (const [name, value] of Object.entries(look)) {
    // In this order, whatever came first.
    query.delete(name);
    if (value !== null) query.append(name, value);
  }
  const text = query.toString().replaceAll("%3A", ":").replaceAll("%2C", ",");
  return text && `?${text}`;
}

export function formatAddress(scenario: string, seed: string | null) {
  return `#${scenario}${seed === null ? "" : `?seed=${seed}`}`;
}

/** A link to it that is one for every reader: with its path, it is no jump within the page. */
export function linkTo(scenario: string) {
  return `${location.pathname}${location.search}${formatAddress(scenario, null)}`;
}

function decode(text: string) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
