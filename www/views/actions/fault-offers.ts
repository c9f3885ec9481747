/** Which parts of the Faults tab the limits of an embed or a challenge leave. */

import type { Parts } from "../../app/app.ts";

type App = Parts<"run">;

/** The family of actions in each form. */
const FORMS = { links: "links", clockErrors: "time", disks: "disks", order: "order" } as const;

export const offersGroup = ({ run }: App, group: keyof typeof FORMS | "slowNodes") =>
  group === "slowNodes" ? run.limits.offers("slow") : run.limits.offers(...run.actionNames(FORMS[group]));

/** Without limits, the tab is there even before the lab has loaded. */
export const hasFaultsTab = ({ run }: App) =>
  run.limits.offersAll || run.limits.offers(...run.actionNames("nodes", "partitions", ...Object.values(FORMS)));

/** Whether the tab offers an action that has no button of its own in the toolbar. */
export const needsFaultsTab = ({ run }: App) =>
  run.limits.offers("pause", "resume", "slow", "clock-rate", ...run.actionNames("links", "disks", "order"));
