/** A menu item that applies one action, unless the limits leave it out. */

import type { App } from "../../app/app.ts";
import type { Action } from "../../netsplit.js";
import type { Item } from "../../ui/menu.ts";

export const actionItem = (app: App, label: string, action: Action): Item => ({
  label,
  offered: app.run.limits.allows(action),
  run: () => void app.actions.act(action),
});
