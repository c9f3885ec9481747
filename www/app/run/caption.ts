/** Shows the caption that the lab's narrator has (`src/app/lab/narrator/`), and hands it the page's own sentences. */

import { t } from "../../base/language.ts";
import { refusal, time } from "../../base/words.ts";
import type { Cue, Cued, CueOptions, EventRow, Caption as LabCaption, Result } from "../../netsplit.js";
import type { Frames } from "../frames.ts";
import { isPhoneWindow } from "./phone.ts";
import type { OpenRun, Verdict } from "./run.ts";

export type Caption = Omit<LabCaption, "verdict"> & { verdict: Verdict | null };

const NO_CAPTION: Caption = { text: "", event: null, verdict: null, at_us: null, is_result: false };

/** The age, in virtual microseconds, from which a sentence always carries its time. */
const OLD_US = 1_000_000;

/** Puts its time before a sentence that the picture at `now_us` may have overtaken. */
export const dated = (text: string, at_us: number, now_us: number, superseded = false) =>
  now_us - at_us >= OLD_US || (superseded && time(at_us) !== time(now_us))
    ? t("At {time}: {sentence}", { time: time(at_us), sentence: text })
    : text;

export const isPhone = () =>
  matchMedia("(width < 560px)").matches && !document.documentElement.matches("[data-embed]:not([data-figure])");

export const waitingText = () => t("The servers wait until you press Run.");

export class Captions {
  #current = NO_CAPTION;
  /** Gives an event other words, such as those of a step in a search's result. */
  retell = (event: EventRow) => event;
  /** Whether a playground's picture has moved on from a routine sentence, which stays until it has been read. */
  isOvertaken = false;
  #aside = { reason: "", picture: "" };

  constructor(
    private readonly frames: Frames,
    private readonly run: OpenRun,
  ) {}

  /** The lab's latest caption. Only while no lab is running is it a sentence that the lab does not have. */
  get current(): Readonly<Caption> {
    return this.#current;
  }

  /** The caption as it is shown at the cursor. */
  get text() {
    if (this.run.hidesAnswers && this.current.text === "") return t("The answers are hidden.");
    if (this.run.awaitsRun) return `${this.current.event ? "" : this.current.text} ${waitingText()}`.trim();
    return this.run.waits && !this.showsResult ? `${t("The run waits for you.")} ${this.#sentence}`.trim() : this.#sentence;
  }

  /** The text of a callout that has no room on the picture, unless the caption already has it. */
  get aside() {
    const { reason } = this.#aside;
    return this.run.hidesAnswers || this.text.includes(reason) ? "" : reason;
  }

  /** The callout of a famous failure's last frame, while the cursor rests there. */
  get ending() {
    const { lab, playground, playing, failure } = this.run;
    return playground?.famous_failure && !playing && !failure ? (lab?.pacing()?.ending ?? null) : null;
  }

  /** A playground's callout, if it stands in the caption's place. On a phone, held either way, it would cover the picture. */
  get callout() {
    const { lab, playground, failure } = this.run;
    if (!playground || failure || !(isPhone() || isPhoneWindow())) return null;
    // The unfolded board hides the caption. An upright phone still has one for a famous failure's end.
    if (document.querySelector("netsplit-playground[data-open]")) return isPhone() ? this.ending : null;
    return this.ending ?? lab?.pacing()?.callout ?? null;
  }

  /** What is shown instead of a sentence about the run. At a famous failure's end, it is what the picture has no room for. */
  get replacement() {
    const { event, verdict, is_result } = this.current;
    if (!event && !verdict && !is_result) return null;
    return this.callout ?? (this.ending === null ? null : this.#aside.reason);
  }

  /** @param picture names the run, view and moment. A text stays with it, because a longer caption may resize the picture. */
  setAside(text: string, picture: string) {
    const before = this.#aside;
    const reason = text || (picture === before.picture ? before.reason : "");
    this.#aside = { reason, picture };
    if (reason !== before.reason) this.frames.changed("caption");
  }

  /** Whether the stage shows a violation or a finished lesson. A turn does not cover that until the user plays on. */
  get showsResult() {
    return !this.run.asked && (this.current.verdict !== null || (this.run.lab?.goal() ?? false));
  }

  get #sentence() {
    const { text, event, at_us } = this.current;
    const { lab, playing } = this.run;
    if (!lab || typeof at_us !== "number") return text;
    // During playback, a newer key event replaces the caption in a moment.
    const superseded = !playing && (!event || (lab.recentEvents("story", 1)[0]?.n ?? 0) > event.n);
    return dated(text, at_us, lab.cursor().at_us, superseded);
  }

  /** Shows why an action is impossible at the cursor. */
  refuse(text: string) {
    this.show({ text, at_us: this.run.lab?.cursor().at_us ?? 0 });
  }

  /** Shows a sentence that is not an event, such as what a click did. */
  say(text: string) {
    this.show({ text });
  }

  /** Has the lab show a caption that the page has worded, or an earlier one again. */
  show(caption: Partial<Caption> & { text: string }) {
    const { lab, failure } = this.run;
    if (!lab || failure) return this.#set({ ...NO_CAPTION, ...caption });
    this.follow(lab.showCaption({ ...caption, event: caption.event?.n, property: caption.verdict?.property }));
    // The verdict may be that of the run without the focus.
    if (caption.verdict?.run) this.#set({ ...this.#current, verdict: caption.verdict });
  }

  #set(caption: Caption) {
    this.#current = caption;
    this.frames.changed("caption");
  }

  /** Lets the lab choose the caption. */
  tell(cue: Cue, options?: CueOptions) {
    this.follow(this.run.need().cue(cue, options));
  }

  /** Shows the caption that the lab has chosen, if it is a new one. */
  follow({ caption, is_overtaken, focus }: Cued) {
    this.isOvertaken = is_overtaken;
    if (!caption) return;
    const event = caption.event && this.retell(caption.event);
    const text = event && caption.text === caption.event?.text ? event.text : caption.text;
    const verdict = caption.verdict && { ...caption.verdict, ...(focus && { run: focus }) };
    this.#set({ ...caption, text, event, verdict, at_us: event?.at_us ?? caption.at_us });
    if (focus) this.run.setFocus(focus);
  }

  get violatedCount() {
    if (this.run.hidesAnswers) return 0;
    return this.run.verdicts().filter((verdict) => verdict.status === "violated").length;
  }

  /**
   * Unwraps a result.
   * @param again retried once the compared branch has caught up
   * @returns null after reporting the error or the delay
   */
  accept<T>(result: Result<T>, again?: () => void): { value: T } | null {
    if (result.ok) return { value: result.value };
    // The request that replaced this one reports its own result.
    if (["replaced", "aborted"].includes(result.error.code)) return null;
    if (again && this.run.comparing?.postpones(result.error, again)) return null;
    this.refuse(refusal(result.error));
    return null;
  }
}
