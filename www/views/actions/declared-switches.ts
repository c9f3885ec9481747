/** The switches that a system declares: flipping one, and offering them in a node's menu. */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import type { Board, Lab, Plan, Switch, SwitchGroup } from "../../netsplit.js";
import type { Item } from "../../ui/menu.ts";

type App = Parts<"run" | "caption" | "time" | "actions" | "look" | "runs">;

/** The ids of each run's boards that have switches. Its settings decide that, so the answer lasts. */
const usable = new WeakMap<Lab, string[]>();

/** The boards of the view on the stage. */
export function boardsOf(app: App): Board[] {
  const { lab, look } = app;
  if (!lab) return [];
  const boards = lab.boards();
  // Which switches an embed allows depends on their positions.
  if (!usable.has(lab) || !app.run.limits.offersAll)
    usable.set(
      lab,
      boards.map(({ id }) => id).filter((id) => switchesOf(app, id).length > 0),
    );
  return boards.filter(({ id, view }) => view === look.view && usable.get(lab)?.includes(id));
}

/** A board's switches. A challenge, or an embed with a choice of actions, has only those that apply one of them. */
export function switchesOf({ run }: App, board: string): SwitchGroup[] {
  const groups = run.need().switches(board);
  if (run.limits.offersAll) return groups;
  const isAllowed = ({ change }: Switch) => change !== null && "action" in change && run.limits.allows(change.action);
  return groups
    .map((group) => ({ ...group, switches: group.switches.filter(isAllowed) }))
    .filter(({ switches }) => switches.length > 0);
}

export function switchItems(app: App, node: number): Item[] {
  return boardsOf(app)
    .flatMap(({ id }) => switchesOf(app, id))
    .flatMap(({ switches }) => switches)
    .filter(({ nodes, change }) => change && nodes.includes(node))
    .map((each) => ({ label: each.command, run: () => void flip(app, each) }));
}

export async function flip(app: App, { change, command }: Switch) {
  if (!change) return;
  if ("action" in change) app.actions.act(change.action);
  else await replay(app, change.plan, command);
}

/** Replays a changed plan up to the cursor. The scenario is left behind, because its steps refer to the old node numbers. */
async function replay(app: App, changes: object, change: string) {
  const before = app.run.need();
  const { at_us, playing } = before.cursor();
  if (!app.runs.openBeside({ plan: { ...before.plan(), ...changes, lesson: undefined } satisfies Plan })) return;
  const lab = app.run.need();
  await app.time.seekTime(at_us);
  if (app.lab !== lab) return;
  app.caption.say(t("This is a new run with one change: {change}.", { change }));
  if (playing) app.time.play();
}
