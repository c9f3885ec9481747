/**
 * The two compared branches, their first difference, and their URL.
 *
 * The URL is `#A*B`: both branches as links, where no server sees them. A is the older branch; `#A*B*` is seen from B.
 * `app/address/address-bar.ts` still reads the older form, `?compare=A*B`.
 */

import { t } from "../../base/language.ts";
import type { Divergence, Lab } from "../../netsplit.js";
import type { Parts } from "../app.ts";
import { BETWEEN, isLink } from "./address.ts";
import { textOf } from "./link.ts";

type App = Parts<"run">;

export type Pair = { run: number; since: number; here: number; there: number };

export function pairOf(app: App): Pair | null {
  const { lab } = app;
  const run = app.run.n;
  const there = lab?.compared();
  return lab && there ? { run, since: performance.timeOrigin, here: lab.cursor().branch, there: there.branch } : null;
}

export const same = (a: Pair | null, b: Pair | null) => a?.run === b?.run && a?.here === b?.here && a?.there === b?.there;

/** The first difference, with the older branch first, as on screen. */
export function differenceOf(app: App): Divergence | null {
  const pair = pairOf(app);
  const found = pair && app.lab?.divergence(Math.min(pair.here, pair.there), Math.max(pair.here, pair.there));
  return found?.ok ? found.value : null;
}

/** The sentence for the current branch and another one, while no difference between them is known. */
export function likenessOf(lab: Lab, other: number) {
  const [ours, theirs] = [lab.cursor().branch, other].map((branch) => {
    const actions = lab.branchTree(branch)[branch]?.interventions ?? [];
    return JSON.stringify(actions.filter(({ missed }) => !missed).map(({ at_us, action }) => [at_us, action]));
  });
  return ours === theirs
    ? t("Both branches have the same events so far.")
    : t("The branches have different actions. Play on to reach the first difference.");
}

/** The number of events on this branch up to and including the difference. */
export function eventOf(pair: Pair, { position, event_a, event_b }: Divergence): number {
  const own = pair.here < pair.there ? event_a : event_b;
  return position + (own ? 1 : 0);
}

/** Both links, if the address names a comparison. */
export const linksIn = (): string | null => (isLink(location.hash) && location.hash.includes(BETWEEN) ? location.hash : null);

/** The links of the current comparison. */
export async function linksOf({ lab }: App): Promise<string | null> {
  if (!lab) return null;
  const [here, there] = [lab.link(), lab.linkThere()];
  // A run may be too long for a link.
  if (!here.ok || !there) return null;
  const fromB = (lab.compared()?.branch ?? 0) < lab.cursor().branch;
  const [own, other] = await Promise.all([textOf(here.value), textOf(there)]);
  return fromB ? `${other}${BETWEEN}${own.slice(1)}${BETWEEN}` : `${own}${BETWEEN}${other.slice(1)}`;
}
