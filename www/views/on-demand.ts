import { OnDemand } from "../app/elements/on-demand.ts";

/** The tree of branches, their comparison, the editor of partitions, a traitor's turn, and the views' dialogs. */
export const viewParts = new OnDemand(() => import("./on-demand-parts.ts"));

/** The space-time diagram and the History view. */
export const diagrams = new OnDemand(() => import("./stage/diagrams.ts"));

/** `<netsplit-algorithm>`, and the line of it that a phone's caption shows. */
export const algorithm = new OnDemand(() => import("./algorithm/algorithm.ts"), "styles/algorithm.css");

/** The flags that move an action. */
export const flags = new OnDemand(() => import("./time-bar/flags/flags.ts"), "styles/drag.css");

/** The card, the loader and the output of a program file. */
export const programFiles = new OnDemand(() => import("./program/program.ts"), "styles/program.css");
