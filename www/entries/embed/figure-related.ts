/** Fetches the names of the runs that a figure's buttons can open: its scenario, and that scenario's famous failures. */

import { isLink, parseAddress } from "../../app/address/address.ts";
import { fetchFile } from "../../base/download/files.ts";
import type { Names } from "../../netsplit.js";

/** A file of `scripts/site/names.mjs`. `of` has the ids of scenarios, and `PLAYGROUND.ID` for a famous failure. */
type NamesFile = { of: string[]; names: Names }[];

let fetching: Promise<Names[]> | null = null;

/** Those of the addressed run are first. A link or a lesson file has none. */
export const relatedNames = () => (fetching ??= fetchNames(location.hash));

async function fetchNames(hash: string) {
  const { scenario, show } = parseAddress(hash);
  if (scenario === null || isLink(hash)) return [];
  const id = show === null ? scenario : `${scenario}.${show}`;
  try {
    const file: NamesFile = await (await fetchFile(`data/names/${scenario.split("/")[0]}.json`)).json();
    const own = file.filter(({ of }) => of.includes(id));
    const related = file.filter(({ of }) => of.some((other) => other.split(".")[0] === scenario));
    return [...own, ...related].map(({ names }) => names);
  } catch {
    // The lab has the open run's names, once it has loaded.
    return [];
  }
}
