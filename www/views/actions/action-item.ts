/** A menu item that applies one action, unless the limits leave it out. */

import type { Parts } from "../../app/app.ts";
import type { Action } from "../../netsplit.js";
import type { IconName } from "../../ui/icons.ts";
import type { Item } from "../../ui/menu.ts";

type App = Parts<"run" | "actions">;

export const actionItem = (app: App, label: string, action: Action, icon?: IconName): Item => ({
  label,
  ...(icon && { icon }),
  offered: app.run.limits.allows(action),
  run: () => void app.actions.act(action),
});
