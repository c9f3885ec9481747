/**
 * A learner's visit to an assignment. It joins the platform's record with the browser's copy, and keeps both up to date.
 *
 * The package shows a pass only after the platform has received it.
 */

import type { Progress } from "../embed/assignment.ts";
import { type Copy, LocalCopy, type Places } from "./scorm-copy.ts";
import { detailFields, gradeFields, isDetour, plainField, RECORD, resultOf, SCORE, STATUS } from "./scorm-fields.ts";
import type { Platform } from "./scorm-platform.ts";
import { bestOf, checksum, newerOf, type Result, readRecord, respelled, type Work, writeRecord } from "./scorm-record.ts";

export type Surroundings = Places & {
  activity: string;
  isReachable(): Promise<boolean>;
  nowMs(): number;
};

/** The length of a record that every platform must store. Many store more. */
const ROOM_MIN = 4096;

const randomText = (numbers: number) => crypto.getRandomValues(new Uint32Array(numbers)).join("-");

export class Attempt {
  /** A preview reports nothing. A review does, because Moodle calls each visit after a pass or a failure one, and stores it. */
  readonly mode: "normal" | "review" | "preview";
  /** A short name for the learner, which does not reveal the platform's id. */
  readonly reader: string;
  readonly copy: LocalCopy;
  /** Whether the platform has damaged the latest work, and this browser does not have it. */
  readonly hasLostWork: boolean;
  /** Whether the platform had the full score before this visit. */
  readonly hadFullScore: boolean;
  result: Result;
  work: Work | null;
  /** Whether the last report may have failed, so that another must follow. */
  hasFailed: boolean;
  /** Whether the platform had no room for the work of the last report. */
  isTooLong = false;
  /** The works in the platform's record. */
  #stored: Work[];
  /** The longest record to offer. */
  #room: number;
  /** The result and the work of the last report that arrived. */
  #received: Copy;
  /** The length of a record that the platform is known to keep whole. */
  readonly #provenRoom: number;
  /** Until the embed has resumed the work, the platform's record stays as it is. */
  #hasResumed = false;
  #isFinished = false;
  #reporting = Promise.resolve();
  readonly #startMs: number;

  constructor(
    private readonly platform: Platform,
    private readonly around: Surroundings,
  ) {
    this.#startMs = around.nowMs();
    this.mode = modeOf(platform);
    this.hasFailed = this.mode !== "preview" && platform.unconfirmed.size > 0;
    const status = platform.load(STATUS);
    const graded = resultOf(status, platform.load(SCORE));
    this.hadFullScore = graded.score === 100;
    const text = platform.load(RECORD);
    const remote = readRecord(text);

    const id = platform.get("cmi.core.student_id");
    const isNamed = id.trim() !== "";
    const learner = isNamed ? id : (remote.result?.alias ?? randomText(2));
    this.reader = checksum(learner);
    this.copy = new LocalCopy(around, learner, around.activity);
    const local = this.copy.read();

    const recorded = remote.result ? bestOf(remote.result, local.result) : local.result;
    this.result = recorded ? bestOf(recorded, graded) : graded;
    if (!isNamed) this.result.alias = learner;
    if (remote.isDamaged && text.length >= ROOM_MIN) this.result.room = text.length;
    this.#room = this.result.room ?? Infinity;

    this.#stored = remote.works;
    const stored = remote.works.at(-1) ?? null;
    const spare = remote.result && this.copy.spareWork(remote.result);
    this.work = newerOf(newerOf(stored, spare), local.work);
    this.#provenRoom = remote.isDamaged || this.hasFailed ? ROOM_MIN : Math.max(text.length, ROOM_MIN);
    this.hasLostWork = remote.isDamaged && this.work === stored;
    const result = { ...graded, prediction: remote.result?.prediction ?? null };
    this.#received = this.hasFailed ? { result: null, work: null } : { result, work: stored };
    if (isDetour(platform.get(SCORE))) this.#received.result = null;

    // Without a status, a platform counts the visit itself as completion.
    if (["", "not attempted", "browsed"].includes(status))
      platform.set(plainField(STATUS, this.mode === "preview" ? "browsed" : "incomplete"));
  }

  get isGradeReceived() {
    const { score = null, hasPassed = false } = this.#received.result ?? {};
    return score === this.result.score && hasPassed === this.result.hasPassed;
  }

  get isWorkReceived() {
    return this.#received.work?.text === this.work?.text;
  }

  /** Whether the platform has confirmed all that the embed has resumed or reported. */
  get isConfirmed() {
    return this.#hasResumed && !this.hasFailed && this.isWorkReceived;
  }

  /** Keeps the learner's progress in the browser. The next report takes it to the platform. */
  record({ score, prediction, work: text }: Progress) {
    if (this.mode === "preview") return;
    this.result = bestOf(this.result, { score, hasPassed: score === 100, prediction });
    if (text !== this.work?.text) {
      const beforeMs = this.work?.savedMs ?? 0;
      // Opening old work must not make it newer than the work in another browser. That browser's clock may be ahead.
      const savedMs = this.#hasResumed ? Math.max(this.around.nowMs(), beforeMs + 1) : beforeMs;
      this.work = { text, savedMs };
    }
    this.#syncCopy();
    if (this.#hasResumed) this.copy.tellOtherTabs({ result: this.result, work: this.work });
    this.#hasResumed = true;
  }

  /** Sends the result and the work, after any report that is under way. */
  report() {
    this.#reporting = this.#reporting.then(() => this.#report());
    return this.#reporting;
  }

  /** Ends the visit. A closing page cannot wait for an answer. */
  finish() {
    if (this.#isFinished) return;
    this.#isFinished = true;
    if (this.mode !== "preview") this.#send(this.hasFailed && !(this.isGradeReceived && this.isWorkReceived));
    this.platform.finish();
  }

  async #report() {
    if (this.mode === "preview") return;
    const mayRepeat = this.hasFailed && (await this.around.isReachable());
    if (this.#isFinished) return;
    if (this.platform.sendsBeacons) return this.#reportByBeacon(mayRepeat);
    const isAccepted = this.#send(mayRepeat) || (mayRepeat && this.#repeatShort());
    // Only a repeat makes up for an earlier failure.
    if (this.hasFailed && !mayRepeat) return;
    const sent = { result: this.result, work: this.#stored.at(-1) ?? null };
    const mayBeCut = this.platform.get(RECORD).length > this.#provenRoom;
    this.hasFailed = !isAccepted || !(await this.around.isReachable());
    if (this.hasFailed || this.#isFinished) return;
    this.platform.confirm();
    this.#received = sent;
    if (this.#hasResumed) this.copy.keepSpare(mayBeCut ? sent.work : null, sent.result);
    this.#syncCopy();
  }

  /** A beacon gets no reply, so it confirms nothing. */
  async #reportByBeacon(isRepeat: boolean) {
    this.hasFailed = true;
    if (isRepeat) {
      this.platform.commitDetours();
      // Two beacons at once could arrive in either order, and leave the detours in the gradebook.
      await this.around.isReachable();
    }
    if (!this.#isFinished) this.#send(false);
  }

  /** Returns whether the platform claims to have stored the grade. */
  #send(isRepeat: boolean) {
    const { platform } = this;
    this.#syncCopy();
    for (const field of detailFields(this.result, this.around.nowMs() - this.#startMs)) platform.set(field);
    const answers = gradeFields(this.result).map((field) => platform.set(field));
    this.#setRecord();
    if (isRepeat) platform.commitDetours();
    answers.push(platform.commit());
    return answers.every(Boolean);
  }

  /** A server may refuse a whole commit for its long record, which must not hold back the grade. */
  #repeatShort() {
    if (this.platform.get(RECORD).length <= ROOM_MIN) return false;
    const before = { room: this.#room, stored: this.#stored };
    this.#room = ROOM_MIN;
    const isShortAccepted = this.#send(true);
    this.#room = before.room;
    this.#stored = before.stored;
    // An outage may have ended just now.
    if (this.#send(true)) return true;
    if (!isShortAccepted) return false;
    this.#room = ROOM_MIN;
    return this.#send(true);
  }

  /** Sets the record with the newest work that the platform takes whole. */
  #setRecord() {
    const { work } = this;
    if (!work || !this.#hasResumed) return void this.#offerText(this.platform.get(RECORD));
    // A cut may show only at the next visit, so long work follows the last work that is sure to fit.
    const [oldest] = this.#stored;
    const short = oldest && this.#isShort(oldest) ? [oldest] : [];
    const isShort = this.#isShort(work);
    if (!isShort) this.result.secret ??= randomText(4);
    const wanted = isShort ? [work] : [...short, work];
    for (const works of [wanted, this.#stored, short, []]) {
      if (!this.#offerText(writeRecord(this.result, works))) continue;
      this.#stored = works;
      break;
    }
    this.isTooLong = this.#stored !== wanted;
  }

  #isShort(work: Work) {
    return writeRecord(this.result, [work]).length <= ROOM_MIN;
  }

  #offerText(text: string) {
    if (text.length > this.#room) return false;
    return this.platform.set({ name: RECORD, value: text, detour: respelled(text) }) && this.platform.get(RECORD) === text;
  }

  /** Another tab may have earned a better result or saved newer work. */
  #syncCopy() {
    const { result, work } = this.copy.read();
    if (result) this.result = bestOf(result, this.result);
    this.work = newerOf(this.work, work);
    this.copy.write({ result: this.result, work: this.work }, this.#received);
  }
}

function modeOf(platform: Platform) {
  const mode = platform.get("cmi.core.lesson_mode");
  if (mode === "browse") return "preview";
  return mode === "review" || platform.get("cmi.core.credit") === "no-credit" ? "review" : "normal";
}
