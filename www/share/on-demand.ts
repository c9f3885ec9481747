import { OnDemand } from "../app/elements/on-demand.ts";

/** The Share dialog, and the readers of files. */
export const shareParts = new OnDemand(() => import("./on-demand-parts.ts"));
