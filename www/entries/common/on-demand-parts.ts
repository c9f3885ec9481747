/** The bundle that `on-demand.ts` loads. Nothing else may import these modules, or the page would wait for them. */

export { openDisplay } from "./display.ts";
export { openHelp } from "./help.ts";
