import { OnDemand } from "../elements/on-demand.ts";

/** Only a reload or a trap needs it. */
export const branchRestorer = new OnDemand(() => import("./restore-branches.ts"));
