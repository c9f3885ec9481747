import type { Parts } from "../../app/app.ts";
import { viewParts } from "../on-demand.ts";

type App = Parts<"run" | "caption" | "time" | "actions" | "address" | "navigation">;

/** Lets an address with two branches open their comparison, whose code loads on demand. */
export function followComparisons(app: App) {
  app.navigation.openComparison = (link, fromSecond) =>
    viewParts.use(({ resumeComparison }) => resumeComparison(app, link, fromSecond));
}
