/** The reader's way through the course. */

import { Store } from "./storage.ts";

/** The followed track belongs to the tab, and survives a reload. */
const tab = new Store("sessionStorage", "netsplit.path.");

/** Keeps Next in a track. The tour's id is "tour". */
export function followTrack(trackId: string) {
  tab.set("track", trackId);
}
