// @ts-check
/**
 * Saves in this tab's storage what a reload would lose: the cursor, and the branches with their names. The URL holds only one
 * branch, or just the scenario if the user has not acted.
 *
 * @typedef {import("./app.js").App} App
 * @typedef {{ address: string, event: number, playing: boolean, branch: number, branches: [number, string, string | null][] }} Left   branches: number, name, and link as text
 */
import { isLink } from "./address.js";
import { packedOf, textNow } from "./link.js";

const KEY = "netsplit.left";

/** Keeps it as the page is left. @param {App} app */
export function keepForReload(app) {
  const { lab, kept, playing } = app;
  try {
    sessionStorage.removeItem(KEY);
    if (!lab || !kept || app.trace || !app.addressed) return;
    // The one that is compared with is in the address.
    const compared = lab.compared()?.branch;
    const branches = [...kept.branches].filter(([id]) => id !== compared);
    /** @type {Left} */
    const left = {
      address: location.hash,
      event: lab.cursor().event,
      playing,
      branch: kept.branch,
      branches: branches.map(([id, { name, link }]) => [id, name, link && textNow(link)]),
    };
    sessionStorage.setItem(KEY, JSON.stringify(left));
  } catch {
    // No storage here, or no room in it: the address has what it has.
  }
}

/** What was left at this address, if the page was reloaded; once. @param {string} address @returns {Left | null} */
export function leftAt(address) {
  try {
    const text = sessionStorage.getItem(KEY);
    sessionStorage.removeItem(KEY);
    const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    const left = text && visit?.type === "reload" ? JSON.parse(text) : null;
    // What is written in the address while the page goes does not outlive a reload: that finds the link before.
    return left && (left.address === address || (isLink(left.address) && isLink(address))) ? left : null;
  } catch {
    return null;
  }
}

/** Goes to where the run stood, puts the other branches beside the open one, and names them all as they were. @param {App} app @param {Left} left */
export async function regrowLeft(app, { event, branch, branches }) {
  /** @type {import("./app.js").Kept["branches"]} */
  const read = new Map();
  for (const [id, name, text] of branches) {
    const packed = text === null ? null : await packedOf(text);
    read.set(id, { name, link: packed?.ok ? packed.value : null });
  }
  if (app.lab && app.lab.cursor().event !== event) await app.seekEvent(event);
  if (app.kept) await app.regrow({ ...app.kept, event, branch, branches: read });
}
