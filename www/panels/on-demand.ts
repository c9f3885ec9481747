import { OnDemand } from "../app/elements/on-demand.ts";

/** The tabs of the Details panel. */
export const panelParts = new OnDemand(() => import("./on-demand-parts.ts"));

/** The playground's card, board of faults and setup. */
export const playground = new OnDemand(() => import("./playground/playground.ts"), "styles/play.css");

/** A made lesson's card. Without it, the captions still tell of each outage. */
export const lessonCard = new OnDemand(() => import("./playground/service.ts"), "styles/play.css");

/** The form for a typed starting point. */
export const givenForm = new OnDemand(() => import("./playground/given-form.ts"), "styles/given.css");
