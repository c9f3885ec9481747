/** The commands that a system declares, as toolbar buttons and menu items. */

import type { App } from "../app/app.ts";
import type { Command, CommandGroup } from "../netsplit.js";
import { type Item, openMenu } from "../ui/menu.ts";
import { openPatternEditor } from "./pattern-editor.ts";

/** An item for each group, or only for the commands of one node. */
export function commandItems(app: App, node?: number): Item[] {
  return groupsAt(app, node).map((group) => groupItem(app, group, node));
}

/** The label of a group. One that needs no choice and no input has the label of its command. */
export const groupLabel = (group: CommandGroup) => onlyCommand(group)?.label ?? `${group.title}…`;

/** Runs a group's only command, or opens its menu or dialog. It reads the group again, because the run may have moved on. */
export function runGroup(app: App, id: string, at: Element | DOMRect, node?: number) {
  const group = groupsAt(app, node).find((each) => each.id === id);
  if (!group) return;
  const only = onlyCommand(group);
  if (only) run(app, only);
  else if (group.sample_event !== null) openPatternEditor(app, group);
  else
    openMenu(
      group.title,
      group.commands.map((command) => ({ ...appearance(command), run: () => run(app, command) })),
      at,
    );
}

/** The groups with the commands that are on offer, at one node or at all. */
export function groupsAt(app: App, node?: number): CommandGroup[] {
  const fits = (command: Command) => (node === undefined || command.node === node) && app.run.limits.allows(command.action);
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

function run(app: App, { enabled, note, action }: Command) {
  if (enabled) app.actions.act(action);
  else app.caption.refuse(note);
}
