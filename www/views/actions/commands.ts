/** The commands that a system declares, as toolbar buttons and menu items. */

import type { Parts } from "../../app/app.ts";
import { restart } from "../../app/run/run-again.ts";
import { t } from "../../base/language.ts";
import type { Action, Command, CommandGroup, Plan } from "../../netsplit.js";
import { type Item, openMenu } from "../../ui/menu.ts";
import { viewParts } from "../on-demand.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

/** An item for each group, or only for the commands of one node. */
export function commandItems(app: App, node?: number): (Item & { group: string })[] {
  return groupsAt(app, node).map((group) => ({ ...groupItem(app, group, node), group: group.id }));
}

/** Whether the commands matter more than the common faults, and so come first. */
export const featuresCommands = (app: App) => (app.lab?.commands() ?? []).some(({ featured }) => featured);

/** The label of a group. One that needs no choice and no input has the label of its command. */
export const groupLabel = (group: CommandGroup) => onlyCommand(group)?.label ?? `${group.title}…`;

/** Runs a group's only command, or opens its menu or dialog. It reads the group again, because the run may have moved on. */
export function runGroup(app: App, id: string, at: Element | DOMRect, node?: number) {
  const group = groupsAt(app, node).find((each) => each.id === id);
  if (!group) return;
  const only = onlyCommand(group);
  if (only) void run(app, only);
  else if (group.sample_event !== null) viewParts.use(({ openPatternEditor }) => openPatternEditor(app, group));
  else
    openMenu(
      group.title,
      group.commands.map((command) => ({ ...appearance(command), run: () => void run(app, command) })),
      at,
    );
}

/** The groups with the commands that are on offer, at one node or at all. */
export function groupsAt(app: App, node?: number): CommandGroup[] {
  const { limits, isPair, traits } = app.run;
  const keepsPlan = isPair || !limits.isFree || !traits.allowsOtherPlans;
  const isOffered = ({ action }: Command) => limits.allows(action) && !(keepsPlan && app.lab?.planForCommand(action));
  const fits = (command: Command) => (node === undefined || command.node === node) && isOffered(command);
  return (app.lab?.commands() ?? [])
    .map((group) => ({ ...group, commands: group.commands.filter(fits) }))
    .filter(({ commands }) => commands.length > 0);
}

function groupItem(app: App, group: CommandGroup, node?: number): Item {
  const only = onlyCommand(group);
  return { ...(only ? appearance(only) : { label: groupLabel(group) }), run: (at) => runGroup(app, group.id, at, node) };
}

const onlyCommand = ({ commands, sample_event }: CommandGroup) =>
  commands.length === 1 && sample_event === null ? commands[0] : undefined;

const appearance = ({ label, note, enabled }: Command) => ({ label, note, disabled: !enabled });

async function run(app: App, command: Command) {
  const { enabled, note, action } = command;
  const plan = enabled && app.lab?.planForCommand(action);
  if (plan) await runWithPlan(app, command, plan);
  else if (enabled) app.actions.act(action);
  else app.caption.refuse(note);
}

/** Replays the run with the plan that a command needs, and takes the command there, where another node may handle it. */
async function runWithPlan(app: App, { label, action }: Command, plan: Plan) {
  const { at_us, playing } = app.run.need().cursor();
  if (!restart(app, plan, `${label}.`)) return;
  const { lab } = app;
  await app.time.seekTime(at_us);
  if (app.lab !== lab) return;
  const same = groupsAt(app)
    .flatMap(({ commands }) => commands)
    .find((command) => request(command.action) === request(action));
  if (same) await run(app, same);
  else app.caption.refuse(t("The replay went differently, so this action no longer applies."));
  if (playing) app.time.play();
}

/** A system's action without the node that handles it. */
const request = (action: Action) =>
  JSON.stringify(typeof action === "object" && "system" in action ? [action.system.verb, action.system.args] : action);
