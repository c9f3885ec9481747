/** User actions on the run, and its branches. */

import type { Acted, Action, Operation } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { refusal, sentence } from "../ui/words.ts";
import { currentBranchOf } from "./branches.ts";
import type { Captions } from "./caption.ts";
import type { Frames } from "./frames.ts";
import type { OpenRun } from "./run.ts";
import type { Time } from "./time.ts";

export class Actions {
  /** Fork navigation, available while there are several branches. */
  forks: { here(): string; jump(way: 1 | -1): void } | null = null;
  /** The place at which a step's action was last refused. */
  #refusedAt = "";

  constructor(
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly caption: Captions,
    private readonly time: Time,
  ) {}

  /** Performs a step's actions once and plays until the step is done. A run that was playing keeps playing. */
  async doStep(n: number) {
    const lab = this.run.need();
    // The nodes start at time 0, and a step cannot act on them before that.
    if (this.isDue(n) && lab.census().not_started > 0) await this.time.seekTime(0);
    if (lab !== this.run.lab) return;
    const actions = lab.steps()[n]?.actions ?? [];
    const [action] = actions;
    if (!action || !this.isDue(n)) return this.time.playUntilStep(n);
    // In a pair, a step's message or timer is the first run's.
    if (typeof action === "object" && ("choose" in action || "message" in action)) this.run.setFocus("first");
    const playsOn = this.run.playing && this.time.watched === null;
    if (!playsOn) this.time.pause();
    // A step is the author's, so an embed's choice of actions does not apply to it.
    if (!(actions.length > 1 ? this.#actAll(actions) : this.#act(action))) {
      this.#refusedAt = this.run.place;
      this.frames.changed("moment");
    } else if (!playsOn && !lab.steps()[n]?.done) this.time.playUntilStep(n);
  }

  /** Whether a step's button takes its action. After a refusal it plays on instead, because the step may be met without it. */
  isDue(n: number) {
    return (this.run.need().steps()[n]?.due ?? false) && this.#refusedAt !== this.run.place;
  }

  /** The user's actions on this branch up to a time. */
  doneUntil(us: number) {
    return (this.run.lab && currentBranchOf(this.run.lab)?.interventions.filter(({ at_us }) => at_us <= us)) ?? [];
  }

  /**
   * @param action in plan format
   * @returns whether it was applied
   */
  act(action: Action): boolean {
    return this.#admits([action]) && this.#act(action);
  }

  #act(action: Action): boolean {
    const lab = this.run.need();
    const parent = currentBranchOf(lab)?.name;
    const acted = this.caption.accept(lab.act(action), () => this.#act(action));
    if (acted) this.#acted(acted.value, parent);
    return acted !== null;
  }

  /**
   * Applies an action of an embed's host page. A refusal does not reach the caption.
   * @returns why the action was refused, or null
   */
  actForHost(action: Action): string | null {
    const lab = this.run.need();
    const parent = currentBranchOf(lab)?.name;
    const forbidden = this.#whyForbidden([action]);
    if (forbidden) return forbidden;
    const result = lab.act(action);
    if (result.ok) this.#acted(result.value, parent);
    return result.ok ? null : refusal(result.error);
  }

  /** Why the embed's limits rule out these actions at the cursor, or null. */
  #whyForbidden(actions: Action[], at_us = this.run.need().cursor().at_us) {
    const { limits } = this.run;
    const isAllowed = limits.clamp(at_us) === at_us && actions.every((action) => limits.allows(action));
    return isAllowed ? null : t("This embed does not allow that action.");
  }

  /** Reports a forbidden action in the caption. */
  #admits(actions: Action[], at_us?: number) {
    const forbidden = this.#whyForbidden(actions, at_us);
    if (forbidden) this.caption.say(forbidden);
    return forbidden === null;
  }

  /**
   * Applies several actions as one undo step.
   * @param told added to the caption if all succeed
   * @returns false if some were applied and others rejected
   */
  actAll(actions: Action[], told?: string): boolean {
    return this.#admits(actions) && this.#actAll(actions, told);
  }

  #actAll(actions: Action[], told?: string): boolean {
    const lab = this.run.need();
    const parent = currentBranchOf(lab)?.name;
    const acted = this.caption.accept(lab.actAll(actions), () => this.#actAll(actions, told));
    if (!acted) return true;
    this.#acted(acted.value, parent);
    const { done } = acted.value;
    if (done < actions.length)
      this.#add(t("Applied {done} of {n} actions. The rest were rejected.", { done, n: actions.length }));
    else if (told) this.#add(told);
    return done === actions.length;
  }

  /** Appends a sentence to the caption. */
  #add(text: string) {
    const caption = this.caption.current;
    this.caption.current = { ...caption, text: `${caption.text} ${text}` };
    this.frames.changed("caption");
  }

  /** @returns why the request was refused, or null */
  request(client: number, operation: Operation): string | null {
    const lab = this.run.need();
    const parent = currentBranchOf(lab)?.name;
    const forbidden = this.#whyForbidden([{ request: { client, operation } }]);
    if (forbidden) return forbidden;
    const result = lab.request(client, operation);
    const own = !result.ok && this.run.term(`request.${result.error.code}`);
    if (own) return own;
    const asked = this.caption.accept(result, () => this.request(client, operation));
    if (asked) this.#acted(asked.value, parent);
    return result.ok || result.error.code === "other-behind" ? null : refusal(result.error);
  }

  /** @param parent the branch on which it was done */
  #acted(acted: Acted, parent?: string) {
    if (acted.event) this.caption.tellAction(acted.event);
    if (acted.branched && parent !== undefined) this.#add(t('The original timeline is saved as "{branch}".', { branch: parent }));
    const refusals = this.run.comparing?.refusals(acted);
    if (refusals && acted.event) this.#add(refusals);
    else if (refusals) this.caption.say(refusals);
    // No playback follows that would report a violation.
    if (this.run.need().byHand()) this.caption.tellNewViolation();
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

  /** Whether there is an action to undo. In an embed, it must be one that the reader could have taken. */
  get canUndo() {
    const last = this.doneUntil(this.run.limits.to_us).at(-1);
    return last !== undefined && this.#whyForbidden([last.action], last.at_us) === null;
  }

  /** The actions that may be the last before the cursor. In the past, the cursor may be before those of its own time. */
  get #mayBeLast() {
    const { at_us, at_end } = this.run.need().cursor();
    const done = this.doneUntil(at_us);
    return done.slice(at_end ? -1 : Math.max(0, this.doneUntil(at_us - 1).length - 1));
  }

  undo() {
    const lab = this.run.need();
    if (!this.#mayBeLast.every(({ action, at_us }) => this.#admits([action], at_us))) return;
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
