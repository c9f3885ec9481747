/** The toolbar's Crash and Restart menus. */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import type { NodeRow } from "../../netsplit.js";
import { openMenu } from "../../ui/menu.ts";
import { actionItem } from "./action-item.ts";
import { actOnAll } from "./several.ts";

type App = Parts<"run" | "caption" | "actions">;

/** Larger clusters are not listed in a menu. */
const CROWD = 60;
const MOST = 12;

/** Whether the role would only repeat the name, as in "Billing queue, queue". */
const namesItsRole = ({ name, role }: NodeRow) => name.toLowerCase().endsWith(role.name.toLowerCase());

export function openCrash(app: App, at: Element) {
  const up = app.lab?.nodes().filter((node) => node.status === "running" || node.status === "paused") ?? [];
  if (up.length === 0 && app.lab?.nodeCounts().not_started)
    return app.caption.refuse(t("No node has started yet. Play the run for a moment first."));
  if (up.length === 0) return app.caption.refuse(t("No node is running, so there is nothing to crash."));
  // In a large cluster, list only nodes with an unusual role. The rest can be picked on the stage.
  const isUsual = (key: string) => up.filter(({ role }) => role.key === key).length > up.length / 2;
  const some = up.length > CROWD ? up.filter(({ client, role }) => client || !isUsual(role.key)).slice(0, MOST) : up;
  openMenu(
    some.length < up.length ? t("Crash (select other nodes in the cluster)") : t("Crash"),
    (some.length ? some : up.slice(0, MOST)).map((node) => ({
      label: node.client || namesItsRole(node) ? node.name : `${node.name}, ${node.role.name}`,
      run: () => void app.actions.act({ crash: node.id }),
    })),
    at,
  );
}

export function openRestart(app: App, at: Element) {
  const down = app.lab?.nodes().filter((node) => node.status === "crashed" || node.status === "halted") ?? [];
  openMenu(
    t("Restart"),
    [
      ...(down.length > 1
        ? [
            {
              label: t("All {n}", { n: down.length }),
              offered: app.run.limits.offers("restart") && down.length <= app.run.limits.left,
              run: () =>
                actOnAll(
                  app,
                  down.map(({ id }) => ({ restart: { node: id, empty: false } })),
                ),
            },
          ]
        : []),
      ...down
        .slice(0, MOST)
        .flatMap((node) => [
          actionItem(app, node.name, { restart: { node: node.id, empty: false } }),
          actionItem(app, t("{node} with an empty disk", { node: node.name }), { restart: { node: node.id, empty: true } }),
        ]),
    ],
    at,
  );
}
