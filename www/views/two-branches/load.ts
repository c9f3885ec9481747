import type { App } from "../../app/app.ts";
import { viewParts } from "../on-demand.ts";

/** Lets an address with two branches open their comparison, whose code loads on demand. */
export function followComparisons(app: App) {
  app.navigation.openComparison = (link, fromSecond) =>
    viewParts.use(({ resumeComparison }) => resumeComparison(app, link, fromSecond));
}
