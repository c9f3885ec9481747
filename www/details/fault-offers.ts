/** Which parts of the Faults tab the limits of an embed or a challenge leave. */

import type { App } from "../app/app.ts";
import { ACTION_NAMES } from "../app/limits.ts";

const { nodes, links, partitions, clocks, disks, order } = ACTION_NAMES;

/** The actions of each form. */
const FORMS = { links, slowNodes: ["slow"], clockErrors: clocks, disks, order };

export const offersGroup = (app: App, group: keyof typeof FORMS) => app.run.limits.offers(...FORMS[group]);

export const hasFaultsTab = (app: App) => app.run.limits.offers(...nodes, ...links, ...partitions, ...clocks, ...disks, ...order);

/** Whether the tab offers an action that has no button of its own in the toolbar. */
export const needsFaultsTab = (app: App) =>
  app.run.limits.offers("pause", "resume", "slow", ...links, "clock-rate", ...disks, ...order);
