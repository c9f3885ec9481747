/**
 * Restores a run's tree of branches after a reload or a trap. The run reopens from one branch's link, which makes that branch the
 * root. So the tree grows in a second Lab, from its true root, and that Lab then takes the place of the open one.
 */

import { t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";
import { list } from "../../base/words.ts";
import type { Lab } from "../../netsplit.js";
import type { Basics } from "../wasm/instance.ts";
import { joined, type StoredTree, storedIds } from "./branches.ts";
import type { Captions } from "./caption.ts";
import type { Kept, KeptBranch, OpenRun } from "./run.ts";

type Branches = Kept["branches"];

/** A restored tree. `ids` gives each stored branch's new id, unless the branch is lost. */
type Grown = { lab: Lab; ids: Map<number, number> };

/** Gives the run of `lab` the stored branches once it is at rest. The reader may act meanwhile, and then the tree grows again. */
export async function restoreBranches(instance: Basics, run: OpenRun, caption: Captions, lab: Lab, stored: StoredTree) {
  const isOpen = () => run.lab === lab;
  if (isOpen()) await lab.arrive();
  if (!isOpen()) return;
  const storedId = stored.storedId ?? storedIds(lab, stored);
  for (;;) {
    while (isOpen() && (run.busy || run.playing || run.isPreview)) await new Promise(requestFrame);
    if (!isOpen() || !run.kept) return;
    run.keepPlan();
    const [before, cursor] = [stateOf(lab), lab.cursor()];
    const branches = joined(stored.branches, run.kept.branches, storedId);
    const current = storedId(cursor.branch);
    const grown = await growTree(instance, branches, current, run.kept);
    const own = grown?.ids.get(current);
    if (grown && own !== undefined) await goTo(grown.lab, own, cursor.event, cursor.at_us);
    const isUnchanged = isOpen() && stateOf(lab) === before;
    if (grown && own !== undefined && isUnchanged) {
      const shown = caption.current;
      takeOver(run, grown, branches, storedId);
      // The new Lab must know that all up to its cursor has been told.
      caption.tell("story");
      caption.show(shown);
    } else grown?.lab.free();
    if (!isUnchanged) continue;
    const lost = [...branches].filter(([id]) => id !== current && (own === undefined || !grown?.ids.has(id)));
    if (lost.length > 0) caption.say(t("Could not restore: {branches}.", { branches: list(lost.map(([, { name }]) => name)) }));
    return;
  }
}

/** A key for all that the reader can change in a Lab. */
const stateOf = (lab: Lab) => JSON.stringify([lab.cursor(), lab.branches(), lab.compared()?.branch]);

/** A current branch that is too long for a link can only be the root. */
async function growTree(
  instance: Basics,
  branches: Branches,
  current: number,
  { link, plan, scenario }: Kept,
): Promise<Grown | null> {
  const [root = current, oldest] = (link && [...branches].find(([, branch]) => branch.link)) || [];
  const opened = instance.open(oldest?.link ? { link: oldest.link } : { plan: plan ?? {}, ...(scenario && { scenario }) });
  if (!opened.ok) return null;
  const lab = opened.value;
  await lab.arrive();
  const ids = new Map([[root, 0]]);
  for (const [stored, branch] of branches) {
    const id = stored === root ? 0 : await graft(lab, ids, branch);
    if (id === null) continue;
    ids.set(stored, id);
    lab.renameBranch(id, branch.name);
    if (branch.place) await goTo(lab, id, branch.place.events, branch.place.end_us);
  }
  return { lab, ids };
}

/** Adds a branch at its stored fork. One with actions of its own forks where those first differ from its source's. */
async function graft(lab: Lab, ids: Grown["ids"], { link, place }: KeptBranch) {
  if (!link) return null;
  if (place) await goTo(lab, ids.get(place.source ?? -1) ?? 0, place.from_event, place.from_us);
  const made = await lab.graft(link);
  return made.ok ? made.value.branch : null;
}

async function goTo(lab: Lab, branch: number, event: number, at_us: number) {
  lab.switchBranch(branch);
  await lab.seekEvent(event);
  if (lab.cursor().at_us < at_us) await lab.seekTime(at_us);
}

/** Replaces the open Lab, and keeps its speed, its focus and its comparison. */
function takeOver(run: OpenRun, { lab, ids }: Grown, branches: Branches, storedId: (id: number) => number) {
  const old = run.need();
  const { speed, by_event } = old.cursor();
  const compared = old.compared();
  lab.setSpeed(speed);
  if (by_event) lab.playByEvent();
  if (run.isPair) lab.setFocus(run.focus);
  if (compared) lab.compare(ids.get(storedId(compared.branch)) ?? null);
  const renumbered: Branches = new Map();
  for (const [stored, branch] of branches) {
    const id = ids.get(stored);
    if (id !== undefined) renumbered.set(id, branch);
  }
  run.replaceLab(lab, renumbered);
}
