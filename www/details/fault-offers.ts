/** Which parts of the Faults tab the limits of an embed or a challenge leave. */

import type { App } from "../app/app.ts";
import { ACTION_NAMES } from "../app/limits.ts";

const { nodes, messages, links, partitions, clocks, disks, order } = ACTION_NAMES;

export const offersGroup = (app: App, group: keyof typeof ACTION_NAMES) => app.run.limits.offers(...ACTION_NAMES[group]);

export const hasFaultsTab = (app: App) =>
  app.run.limits.offers(...nodes, ...messages, ...links, ...partitions, ...clocks, ...disks, ...order);

/** Whether an action is on offer that has no button of its own in the toolbar. */
export function needsFaultsTab({ lab, run: { limits } }: App) {
  // The list of waiting messages has the others.
  const onMessages = limits.challenge && lab?.byHand() ? ["delay", "swap"] : messages;
  return limits.offers("pause", "resume", "slow", ...onMessages, ...links, "clock-rate", ...disks, ...order);
}
