/** The bundle that `on-demand.ts` loads. Nothing else may import these modules, or the page would wait for them. */

export { openShare } from "./dialog/share.ts";
export { offerWayBack } from "./make-lesson/make-lesson.ts";
export { openDropped } from "./open-file/open-file.ts";
