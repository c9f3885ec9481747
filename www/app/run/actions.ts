/** Hands the reader's presses to the lab, and shows their results. It also has the moves of actions, and the branches. */

import { t } from "../../base/language.ts";
import type { Settings } from "../../base/preferences.ts";
import { refusal } from "../../base/words.ts";
import type {
  Action,
  Experiment,
  Intent,
  Movable,
  Moved,
  Operation,
  Performed,
  Pressed,
  PressOptions,
  Result,
} from "../../netsplit.js";
import type { Frames } from "../frames.ts";
import { currentBranchOf } from "./branches.ts";
import { type Captions, waitingText } from "./caption.ts";
import { unchangeable } from "./recording.ts";
import type { OpenRun } from "./run.ts";
import type { Time } from "./time.ts";

export class Actions {
  /** Fork navigation, available while there are several branches. */
  forks: { here(): string; jump(way: 1 | -1): void } | null = null;
  /** Called after each action, with its time. */
  onActed = (_at_us: number) => {};
  /** Whether the latest action came from an embed's host page. */
  isLatestByHost = false;
  /** Whether a playground's routine events leave the caption of a press alone. */
  keepsCaption = false;
  /** The number of previews and keeps begun so far. */
  #moves = 0;

  constructor(
    private readonly settings: Settings,
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly caption: Captions,
    private readonly time: Time,
  ) {}

  /**
   * Does what the reader asks for. A refusal goes to the caption.
   * @param selected the node from which a request should come
   */
  press(intent: Intent, selected: number | null = null): Pressed | null {
    if (this.run.needsRun()) return null;
    const result = this.#press(intent, { selected });
    return this.caption.accept(result, () => this.press(intent, selected))?.value ?? null;
  }

  /** Does what an embed's host page asks for. A refusal does not reach the caption. */
  pressForHost(intent: Intent): Result<Pressed> {
    return this.#press(intent, { is_by_host: true });
  }

  /** One call does the press, and returns all that the page must know of it. */
  #press(intent: Intent, more: PressOptions) {
    const { run, time } = this;
    const stays_paused = this.settings.reducedMotion || time.isPausedByReader;
    const result = run.need().press(intent, {
      ...run.embedLimits.options,
      ...time.options,
      stays_paused,
      keeps_caption: this.keepsCaption,
      backs_up: true,
      ...more,
    });
    if (!result.ok || result.value.opens) return result;
    const { actions, cued, backup } = result.value;
    if (actions.length > 0) this.#acted(cued.cursor.at_us, more.is_by_host ?? false);
    run.moved(cued);
    this.frames.changed("branches");
    run.keepPlan(backup);
    time.follow(cued);
    return result;
  }

  /** Follows a press that the lab has made itself, to perform a step. */
  followPerformed({ step, has_acted, refusal: error }: Performed, at_us: number) {
    if (error) return void this.caption.accept({ ok: false, error }, () => this.press({ step }));
    if (has_acted) this.#acted(at_us, false);
    this.frames.changed("branches");
    this.run.keepPlan();
  }

  #acted(at_us: number, isByHost: boolean) {
    this.isLatestByHost = isByHost;
    this.onActed(at_us);
  }

  /** Returns whether the action was applied. */
  act(action: Action): boolean {
    return this.press({ actions: [action] }) !== null;
  }

  /**
   * Applies several actions as one press, and returns whether all were applied.
   * @param note is added to the caption in that case
   */
  actAll(actions: Action[], note = ""): boolean {
    return this.press({ actions, note })?.actions.length === actions.length;
  }

  /** @returns why the request was refused, or null */
  request(client: number, operation: Operation): string | null {
    if (this.run.needsRun()) return waitingText();
    const result = this.#press({ ask: operation, client }, {});
    if (result.ok) return null;
    const own = this.run.term(`request.${result.error.code}`);
    if (own) return own;
    this.caption.accept(result, () => this.request(client, operation));
    return result.error.code === "other-behind" ? null : refusal(result.error);
  }

  /** The step whose button takes its actions now. */
  get due() {
    return this.run.need().dueStep(this.run.embedLimits.options);
  }

  /** The user's actions on this branch up to a time. */
  doneUntil(us: number) {
    return (this.run.lab && currentBranchOf(this.run.lab)?.interventions.filter(({ at_us }) => at_us <= us)) ?? [];
  }

  /** Whether the embed's limits allow these actions at a time. */
  #isInEmbed(actions: Action[], at_us: number) {
    const limits = this.run.embedLimits;
    return limits.isFree || this.run.need().admits(actions, limits.options, at_us);
  }

  /** Appends a sentence to the caption. */
  #add(text: string) {
    const caption = this.caption.current;
    this.caption.show({ ...caption, text: `${caption.text} ${text}` });
  }

  /** The actions that the reader may move in time. The Lab keeps a move within a challenge's rules. */
  get movable(): Movable[] {
    const all = this.run.failure ? [] : (this.run.lab?.movable() ?? []);
    return all.filter(({ actions, at_us }) => this.#isInEmbed(actions, at_us));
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
    if (!this.#isInEmbed(actions, at_us) || !this.#isInEmbed(actions, to_us)) {
      this.caption.say(t("This embed does not allow that action."));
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
    this.caption.tell("story");
    this.caption.tell("violation");
    this.caption.tell("picture");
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
    return this.run.lab?.canUndo(this.run.embedLimits.options) ?? false;
  }

  /** Whether the reader could have taken an experiment's actions, and so may undo them. */
  mayUndo({ actions, from_us }: Experiment) {
    return this.#isInEmbed(actions, from_us);
  }

  switchBranch(id: number) {
    if (!this.caption.accept(this.run.need().switchBranch(id))) return;
    this.caption.tell("story");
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
