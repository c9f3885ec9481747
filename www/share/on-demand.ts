import { OnDemand } from "../app/elements/on-demand.ts";
import { Store } from "../base/storage.ts";

/** The Share dialog, and the readers of files. */
export const shareParts = new OnDemand(() => import("./on-demand-parts.ts"));

/** Has the key `trial` while the author tries a made lesson in this tab. */
export const trials = new Store("sessionStorage", "netsplit.lesson-");
