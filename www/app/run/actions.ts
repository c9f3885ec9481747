/** User actions on the run, and its branches. */

import { t } from "../../base/language.ts";
import type { Settings } from "../../base/preferences.ts";
import { refusal, sentence, time as timeText } from "../../base/words.ts";
import type { Acted, Action, Experiment, Movable, Moved, Operation, Press, Result } from "../../netsplit.js";
import type { Frames } from "../frames.ts";
import { currentBranchOf } from "./branches.ts";
import { type Captions, waitingText } from "./caption.ts";
import { nameOf } from "./limits.ts";
import { unchangeable } from "./recording.ts";
import type { OpenRun } from "./run.ts";
import type { Time } from "./time.ts";

/** Whether an action concerns one message or timer, which the user does while going through a run event by event. */
const isOnOneItem = (action: Action) => typeof action === "object" && ("choose" in action || "message" in action);

export class Actions {
  /** Fork navigation, available while there are several branches. */
  forks: { here(): string; jump(way: 1 | -1): void } | null = null;
  /** Called after each action, with the cursor at its time. */
  onActed = () => {};
  /** Whether the latest action came from an embed's host page. */
  isLatestByHost = false;
  /** The number of previews and keeps begun so far. */
  #moves = 0;

  constructor(
    private readonly settings: Settings,
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly caption: Captions,
    private readonly time: Time,
  ) {}

  /** Performs a step's actions at their moment, and plays until the step is done. A run that was playing keeps playing. */
  async doStep(n: number) {
    if (this.run.needsRun()) return;
    const lab = this.run.need();
    // The nodes start at time 0, and a step cannot act on them before that.
    if (lab.nodeCounts().not_started > 0 && lab.cursor().at_us === 0) await this.time.seekTime(0);
    if (lab !== this.run.lab) return;
    if (!this.isDue(n)) return this.time.playUntilStep(n);
    const { isLate } = this;
    const playsOn = this.run.playing && this.time.watched === null && !isLate;
    if (!playsOn) this.time.pause();
    if (isLate) lab.returnToStep();
    const actions = lab.steps()[n]?.actions ?? [];
    const [action] = actions;
    if (!action) return this.time.playUntilStep(n);
    // In a pair, a step's message or timer is the first run's.
    if (isOnOneItem(action)) this.run.setFocus("first");
    // A step is the author's, so an embed's choice of actions does not apply to it.
    if (!(actions.length > 1 ? this.#actAll(actions) : this.#act(action))) return this.run.moved();
    const isCompound = !isOnOneItem(action) && actions.some(isOnOneItem);
    if (isCompound) this.#tellAll(actions.length);
    const isDone = lab.steps()[n]?.done;
    if (isDone && !isLate) this.caption.tellPicture();
    else if (!isDone && !playsOn) this.time.playUntilStep(n);
    if (isDone && isCompound) this.caption.keep();
    // A run that plays on must not pass the stop before its last step.
    if (isDone && playsOn && this.run.playing && n + 2 < lab.steps().length) this.time.playUntilStep(n + 1);
  }

  /** Tells all of the last actions, because one on messages would not explain a step by itself. */
  #tellAll(count: number) {
    const told = this.doneUntil(this.run.need().cursor().at_us).slice(-count, -1);
    const { current } = this.caption;
    this.caption.show({ ...current, text: [...told.map(({ text }) => sentence(text)), current.text].join(" ") });
  }

  /** If the caption tells only the last action of a press, it gives way to the lesson's sentence or to a list of all. */
  retellPress() {
    const { event } = this.caption.current;
    if (!event?.key.startsWith("world.")) return;
    const done = this.doneUntil(event.at_us).filter(({ at_us, missed }) => at_us === event.at_us && !missed);
    if (done.length < 2) return;
    const text = this.run.need().story()?.caption ?? done.map(({ text }) => sentence(text)).join(" ");
    this.caption.show({ ...this.caption.current, text });
  }

  /** Whether a step's button takes its action. */
  isDue(n: number) {
    const story = this.run.need().story();
    return story?.marks.length === n && (story.next === "act" || story.next === "back");
  }

  /** Whether the open step's button goes back first. In an embed that begins after the lesson does, it acts at the cursor. */
  get isLate() {
    const { limits, scenario } = this.run;
    const lab = this.run.need();
    const story = lab.story();
    if (story?.next !== "back") return false;
    return story.marks.length > 0 || limits.from_us <= (scenario?.start_us ?? 0) || !lab.steps()[0]?.due;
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
    const [parent, wasFree] = [currentBranchOf(lab)?.name, this.#isFree];
    const acted = this.caption.accept(lab.act(action), () => this.#act(action));
    if (acted) this.#acted(acted.value, parent);
    if (acted && !isOnOneItem(action) && wasFree) this.#playEffect();
    return acted !== null;
  }

  /**
   * Applies an action of an embed's host page. A refusal does not reach the caption.
   * @returns why the action was refused, or null
   */
  actForHost(action: Action): string | null {
    const lab = this.run.need();
    const parent = currentBranchOf(lab)?.name;
    const forbidden = this.#whyNotInEmbed([action]);
    if (forbidden) return forbidden;
    const result = lab.act(action);
    if (!result.ok) return refusal(result.error);
    this.#acted(result.value, parent);
    this.isLatestByHost = true;
    return null;
  }

  /** Why the embed's limits rule out these actions at the cursor, or null. */
  #whyNotInEmbed(actions: Action[], at_us = this.run.need().cursor().at_us) {
    const limits = this.run.embedLimits;
    const isAllowed = limits.clamp(at_us) === at_us && limits.allowsAll(actions);
    return isAllowed ? null : t("This embed does not allow that action.");
  }

  /** The same with a challenge's rules, which limit neither Undo nor the host page. */
  #whyForbidden(actions: Action[]) {
    if (!this.run.traits.allowsActions) return unchangeable();
    if (this.run.limits.allowsAll(actions)) return this.#whyNotInEmbed(actions);
    return this.#whyNotInEmbed(actions) ?? t("The rules of this challenge do not allow that.");
  }

  /** Reports a forbidden action in the caption. */
  #admits(actions: Action[]) {
    if (this.run.needsRun()) return false;
    const forbidden = this.#whyForbidden(actions);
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

  /** Applies the actions of a switch or a button as one undo step, or says why it has none. */
  press({ actions, caption }: Press) {
    if (actions.length === 0) this.caption.refuse(caption);
    else if (this.#admits(actions)) this.#actAll(actions, undefined, caption);
  }

  /** @param summary replaces the sentence of the last action, if all succeed */
  #actAll(actions: Action[], told?: string, summary?: string): boolean {
    const lab = this.run.need();
    const [parent, wasFree] = [currentBranchOf(lab)?.name, this.#isFree];
    const acted = this.caption.accept(lab.actAll(actions), () => this.#actAll(actions, told, summary));
    if (!acted) return true;
    const { done, event } = acted.value;
    if (summary && event && done === actions.length) event.text = summary;
    this.#acted(acted.value, parent);
    if (wasFree) this.#playEffect();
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
    if (this.run.needsRun()) return waitingText();
    const lab = this.run.need();
    const [parent, wasFree] = [currentBranchOf(lab)?.name, this.#isFree];
    const forbidden = this.#whyForbidden([{ request: { client, operation } }]);
    if (forbidden) return forbidden;
    const result = lab.request(client, operation);
    const own = !result.ok && this.run.term(`request.${result.error.code}`);
    if (own) return own;
    const asked = this.caption.accept(result, () => this.request(client, operation));
    if (asked) {
      this.#acted(asked.value, parent);
      if (wasFree) this.#playEffect();
      if (!this.run.playing && !lab.byHand() && !this.run.waits && !this.run.limits.challenge)
        this.#add(t("Press Play to see the answer."));
    }
    return result.ok || result.error.code === "other-behind" ? null : refusal(result.error);
  }

  /** @param parent the branch on which it was done */
  #acted(acted: Acted, parent?: string) {
    this.isLatestByHost = false;
    this.onActed();
    if (acted.event) this.caption.tellAction(acted.event);
    if (acted.branched && parent !== undefined) this.#add(t('The original timeline is saved as "{branch}".', { branch: parent }));
    const refusals = this.run.comparing?.refusals(acted);
    if (refusals && acted.event) this.#add(refusals);
    else if (refusals) this.caption.say(refusals);
    // The action may have ended a step, and the next one's moment is now.
    if (this.run.playing && this.time.isWaiting) this.time.pause();
    // No playback follows that would report a violation.
    if (this.run.need().byHand()) this.caption.tellNewViolation();
    this.run.moved();
    this.frames.changed("branches");
    this.run.keepPlan();
  }

  /** Whether no step is left to follow: the run has no lesson, or its cursor has reached the lesson's ending. */
  get #isFree() {
    const lab = this.run.need();
    if (this.run.traits.playsAfterActions) return true;
    return lab.cursor().event >= (lab.story()?.ending?.event ?? Infinity);
  }

  /** Plays on, to show what an action does. */
  #playEffect() {
    const { run, time } = this;
    const lab = run.need();
    const staysPaused = this.settings.reducedMotion || lab.byHand() || run.waits || run.comparing || time.isAtLimit;
    if (!staysPaused && !time.isPausedByReader) time.play();
  }

  /** The actions that the reader may move in time. The Lab keeps a move within a challenge's rules. */
  get movable(): Movable[] {
    const all = this.run.failure ? [] : (this.run.lab?.movable() ?? []);
    return all.filter(({ actions, at_us }) => this.#whyNotInEmbed(actions, at_us) === null);
  }

  /** The time at which a moved run ends if it has no lesson's ending: the furthest one played, or a finished challenge's limit. */
  get movedEndUs() {
    const lab = this.run.need();
    const challenge = lab.challenge();
    return this.run.embedLimits.clamp(challenge && challenge.status !== "open" ? challenge.end_us : lab.cursor().end_us);
  }

  /** Shows the ending of the run with an action at another time, until the move is kept or canceled. */
  async previewMove(movable: Movable, at_us: number, until_us: number, signal: AbortSignal) {
    const lab = this.run.need();
    if (!this.#beginMove(movable, at_us)) return null;
    const result = await lab.previewMove(movable.ids, at_us, { signal, until_us, limit_us: this.run.embedLimits.limit_us });
    return lab === this.run.lab && !signal.aborted ? this.#showMove(result) : null;
  }

  /** Makes a branch with an action at another time. */
  async keepMove(movable: Movable, at_us: number, until_us = this.movedEndUs) {
    const lab = this.run.need();
    if (!this.#beginMove(movable, at_us)) return null;
    const move = this.#moves;
    const result = await lab.moveAction(movable.ids, at_us, { until_us, limit_us: this.run.embedLimits.limit_us });
    // An interrupted move ends too, unless a newer one has taken its place.
    if (move !== this.#moves || !this.run.lab) return null;
    const moved = lab === this.run.lab ? this.#showMove(result) : null;
    this.endMove();
    return moved;
  }

  /** Takes back a move that is not kept. */
  endMove() {
    this.run.need().cancelMove();
    this.run.isPreview = false;
    this.run.moved();
    this.frames.changed("branches");
    this.run.keepPlan();
  }

  /** Reports a move that an embed forbids in the caption. */
  #beginMove({ actions, at_us }: Movable, to_us: number) {
    const forbidden = this.#whyNotInEmbed(actions, at_us) ?? this.#whyNotInEmbed(actions, to_us);
    if (forbidden) {
      this.caption.say(forbidden);
      return false;
    }
    this.#moves += 1;
    this.run.isPreview = true;
    return true;
  }

  #showMove(result: Result<Moved>) {
    const moved = this.caption.accept(result)?.value;
    if (!moved) return null;
    this.run.previews += 1;
    this.run.moved();
    this.#tellOutcome();
    if (moved.missed.length > 0) this.#add(moved.missed.join(" "));
    return moved;
  }

  /** Says what a moved action has led to at the cursor. */
  #tellOutcome() {
    this.caption.tellLatest();
    if (this.caption.violatedCount > 0) this.caption.tellViolation();
    this.caption.tellPicture();
  }

  /** The action whose move made this branch. Undo takes that move back. */
  get #lastMoved() {
    return this.run.lab?.movable().find(({ was_us }) => was_us !== null);
  }

  fork() {
    if (!this.run.traits.allowsActions) return this.caption.say(unchangeable());
    if (this.run.needsRun()) return;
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
    if (this.#lastMoved) return true;
    const last = this.doneUntil(this.run.limits.to_us).at(-1);
    return last !== undefined && this.#whyNotInEmbed([last.action], last.at_us) === null;
  }

  /** The actions that may be the last before the cursor. In the past, the cursor may be before those of its own time. */
  get #mayBeLast() {
    const { at_us, at_end } = this.run.need().cursor();
    const done = this.doneUntil(at_us);
    return done.slice(at_end ? -1 : Math.max(0, this.doneUntil(at_us - 1).length - 1));
  }

  undo() {
    if (this.run.needsRun()) return;
    const lab = this.run.need();
    const moved = this.#lastMoved;
    const forbidden = this.#mayBeLast.map(({ action, at_us }) => this.#whyNotInEmbed([action], at_us)).find(Boolean);
    if (forbidden && !moved) return this.caption.say(forbidden);
    const before = currentBranchOf(lab);
    if (!this.caption.accept(lab.undo(), () => this.undo())) return;
    this.#undone(before, "cut");
    if (moved)
      this.caption.say(t('Undone: "{action}" is back at {time}.', { action: moved.name, time: timeText(moved.was_us ?? 0) }));
  }

  /** Whether the reader could have taken an experiment's actions, and so may undo them. */
  mayUndo({ actions, from_us }: Experiment) {
    return this.#whyNotInEmbed(actions, from_us) === null;
  }

  /** Returns to the moment before the actions that no step of the lesson asks for. */
  undoExperiment() {
    const lab = this.run.need();
    const [experiment, before] = [lab.experiment(), currentBranchOf(lab)];
    if (!experiment || !this.mayUndo(experiment)) return;
    this.time.pause();
    if (this.caption.accept(lab.undoExperiment(), () => this.undoExperiment())) this.#undone(before);
  }

  /** @param named the kind of action that the caption names, if one was undone; otherwise it names the first */
  #undone(before: ReturnType<typeof currentBranchOf>, named?: string) {
    const lab = this.run.need();
    this.caption.tellLatest();
    this.run.moved();
    this.frames.changed("branches");
    this.run.keepPlan();
    const after = currentBranchOf(lab);
    const left = new Set(after?.interventions.map((each) => each.n));
    const gone = before?.interventions.filter((each) => !left.has(each.n)) ?? [];
    const undone = gone.find(({ action }) => nameOf(action) === named) ?? gone[0];
    if (before && after && undone) {
      // A playground's buttons take many actions, for which no single one stands.
      const isBatch = this.run.traits.hasQuickButtons && gone.length > 1 && nameOf(undone.action) !== named;
      const what = isBatch ? t("your last {n} actions.", { n: gone.length }) : sentence(undone.text);
      this.caption.say(t('Undone: {what} That timeline is saved as "{branch}".', { what, branch: before.name }));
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
