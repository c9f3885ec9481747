import { OnDemand } from "../../app/elements/on-demand.ts";

/** The dialogs Display and Help. */
export const dialogs = new OnDemand(() => import("./on-demand-parts.ts"));
