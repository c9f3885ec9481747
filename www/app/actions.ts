/** User actions on the run, and its branches. */

import type { Acted, Action, Operation } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { sentence } from "../ui/words.ts";
import { currentBranchOf } from "./branches.ts";
import type { Captions } from "./caption.ts";
import type { Frames } from "./frames.ts";
import type { OpenRun } from "./run.ts";
import type { Time } from "./time.ts";

export class Actions {
  /** Fork navigation, available while there are several branches. */
  forks: { here(): string; jump(way: 1 | -1): void } | null = null;

  constructor(
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly caption: Captions,
    private readonly time: Time,
  ) {}

  /** Performs a step's action once and plays until the step is done. A run that was playing keeps playing. */
  async doStep(n: number) {
    const lab = this.run.need();
    // The nodes start at time 0, and a step cannot act on them before that.
    if (lab.cursor().event === 0 && this.isDue(n)) await this.time.seekTime(0);
    if (lab !== this.run.lab) return;
    const action = lab.steps()[n]?.action;
    if (action && this.isDue(n)) {
      const before = this.#timesDone(action);
      const { playing } = this.run;
      await this.act(action);
      if (lab !== this.run.lab || playing || lab.steps()[n]?.done || this.#timesDone(action) === before) return;
    }
    this.time.playUntilStep(n);
  }

  /** Whether a step's action has yet to be taken. Several steps may send the same request. */
  isDue(n: number) {
    const actions = this.run
      .need()
      .steps()
      .map(({ action }) => action);
    const action = actions[n];
    if (!action) return false;
    const earlier = typeof action === "object" && "request" in action ? actions.slice(0, n) : [];
    return this.#timesDone(action) <= earlier.filter((each) => JSON.stringify(each) === JSON.stringify(action)).length;
  }

  /** How often the user took this action at or before the cursor. */
  #timesDone(action: Action) {
    const same = JSON.stringify(action);
    return this.doneUntil(this.run.need().cursor().at_us).filter((each) => JSON.stringify(each.action) === same).length;
  }

  /** The user's actions on this branch up to a time. */
  doneUntil(us: number) {
    return (this.run.lab && currentBranchOf(this.run.lab)?.interventions.filter(({ at_us }) => at_us <= us)) ?? [];
  }

  /** @param action in plan format */
  act(action: Action) {
    const lab = this.run.need();
    const parent = currentBranchOf(lab)?.name;
    const acted = this.caption.accept(lab.act(action), () => this.act(action));
    if (acted) this.#acted(acted.value, parent);
  }

  /**
   * Applies several actions as one undo step.
   * @param told added to the caption if all succeed
   */
  actAll(actions: Action[], told?: string) {
    const lab = this.run.need();
    const parent = currentBranchOf(lab)?.name;
    const acted = this.caption.accept(lab.actAll(actions), () => this.actAll(actions, told));
    if (!acted) return;
    this.#acted(acted.value, parent);
    const { done } = acted.value;
    if (done < actions.length)
      this.#add(t("Applied {done} of {n} actions. The rest were rejected.", { done, n: actions.length }));
    else if (told) this.#add(told);
  }

  /** Appends a sentence to the caption. */
  #add(text: string) {
    const caption = this.caption.current;
    this.caption.current = { ...caption, text: `${caption.text} ${text}` };
    this.frames.changed("caption");
  }

  request(client: number, operation: Operation) {
    const lab = this.run.need();
    const parent = currentBranchOf(lab)?.name;
    const asked = this.caption.accept(lab.request(client, operation), () => this.request(client, operation));
    if (asked) this.#acted(asked.value, parent);
  }

  /** @param parent the branch on which it was done */
  #acted(acted: Acted, parent?: string) {
    if (acted.event) this.caption.tellAction(acted.event);
    if (acted.branched && parent !== undefined) this.#add(t('The original timeline is saved as "{branch}".', { branch: parent }));
    const refusals = this.run.comparing?.refusals(acted);
    if (refusals && acted.event) this.#add(refusals);
    else if (refusals) this.caption.say(refusals);
    this.run.moved();
    this.frames.changed("branches");
    this.run.keepPlan();
  }

  fork() {
    const lab = this.run.need();
    const parent = currentBranchOf(lab)?.name;
    if (!this.caption.accept(lab.fork())) return;
    this.run.moved();
    this.frames.changed("branches");
    this.run.keepPlan();
    this.caption.say(
      `${t("A new branch starts here: {branch}.", { branch: currentBranchOf(lab)?.name ?? "" })} ${t('The original timeline is saved as "{branch}".', { branch: parent ?? "" })}`,
    );
  }

  undo() {
    const lab = this.run.need();
    const before = currentBranchOf(lab);
    if (!this.caption.accept(lab.undo(), () => this.undo())) return;
    this.caption.tellLatest();
    this.run.moved();
    this.frames.changed("branches");
    this.run.keepPlan();
    const after = currentBranchOf(lab);
    const left = new Set(after?.interventions.map((each) => each.n));
    const undone = before?.interventions.find((each) => !left.has(each.n));
    if (before && after && undone) {
      this.caption.say(
        t('Undone: {what} That timeline is saved as "{branch}".', { what: sentence(undone.text), branch: before.name }),
      );
    }
  }

  switchBranch(id: number) {
    if (!this.caption.accept(this.run.need().switchBranch(id))) return;
    this.caption.tellLatest();
    this.run.moved();
    this.frames.changed("branches");
    this.run.keepPlan();
  }

  renameBranch(id: number, name: string) {
    if (!this.caption.accept(this.run.need().renameBranch(id, name))) return;
    const kept = this.run.kept?.branches.get(id);
    if (kept) kept.name = name;
    this.frames.changed("branches");
  }
}
