import { OnDemand } from "../app/elements/on-demand.ts";
import { isPhoneWindow } from "../app/run/phone.ts";
import { loadStyles } from "../base/download/files.ts";

/** The tabs of the Details panel. */
export const panelParts = new OnDemand(() => import("./on-demand-parts.ts"));

export const loadPhoneStyles = () => isPhoneWindow() && loadStyles("styles/phone.css");

/** The playground's card, board of faults and setup. */
export const playground = new OnDemand(
  () => Promise.all([import("./playground/playground.ts"), loadPhoneStyles()]),
  "styles/play.css",
);

/** A made lesson's card. Without it, the captions still tell of each outage. */
export const lessonCard = new OnDemand(() => import("./playground/service.ts"), "styles/play.css");

/** The form for a typed starting point. */
export const givenForm = new OnDemand(() => import("./playground/given-form.ts"), "styles/given.css");
