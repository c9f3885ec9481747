/** Keeps a figure's run at the values that its page has set. It repeats the run after a change, and when another one opens. */

import type { App } from "../../app/app.ts";
import { refusal } from "../../base/words.ts";
import type { FigureNames, Lab, Setting } from "../../netsplit.js";
import type { Figure } from "./figure.ts";
import { prepareEnding } from "./figure-lab.ts";
import { remedySettings } from "./figure-remedy.ts";
import { readSetting } from "./figure-values.ts";

export class Rerun {
  /** Why the run does not have the page's values, if they do not fit together. */
  refusal = "";
  /** Whether all of the page's words name a setting and a value. */
  #areWordsValid = true;
  /** The page's words by the name of their setting, latest last. */
  readonly #wanted = new Map<string, string>();
  /** The latest of those words that a run has accepted. They count again when later ones are withdrawn. */
  readonly #accepted = new Map<string, string>();
  /** The lab that has been given the values. */
  #lab: Lab | null = null;
  /** The saved run from before any change. */
  #start: object = {};
  #work = Promise.resolve();
  #jobs = 0;

  /** @param onDone is called whenever the run has been given the values */
  constructor(
    private readonly app: App,
    private readonly figure: Figure,
    private readonly onDone: () => void,
  ) {
    app.on(["open", "moment"], () => {
      if (this.#jobs === 0 && app.lab !== this.#lab && this.#isAtRest) void this.preset([]);
    });
  }

  /** Whether the open run has been given the values, as far as that is possible. */
  get isDone() {
    return this.#jobs === 0 && this.app.lab === this.#lab;
  }

  get hasAllValues() {
    return this.#areWordsValid && this.refusal === "";
  }

  /** Takes the author's values, such as `ttl=60 s`, which yield to a remedy's. A name alone withdraws its value. */
  preset(all: string[]) {
    return this.#addJob(() => this.#follow(all, "author"));
  }

  /** Takes the reader's values in the same form. They replace a remedy's too. */
  set(all: string[]) {
    return this.#addJob(() => this.#follow(all, "reader"));
  }

  #addJob(work: () => Promise<void>) {
    this.#jobs += 1;
    const job = this.#work.then(work);
    this.#work = job.catch(() => {}).then(() => this.#endJob());
    return this.#work.then(() => job);
  }

  /** Outputs tell what a change does only at a famous failure's result. A loop, and a moment that the reader has chosen, stay. */
  async skipToResult() {
    const { lab, run, time } = this.app;
    const famousFailure = run.playground?.famous_failure;
    if (!famousFailure || lab?.famousFailurePhase() !== "playing") return;
    if (this.figure.options.loops || time.isPausedByReader) return;
    const computed = lab.rehearse(...famousFailure);
    if (!computed.ok) return;
    this.figure.pause();
    await time.seekTime(computed.value.end_us);
  }

  #endJob() {
    this.#jobs -= 1;
    this.onDone();
  }

  /** A run that is still opening may yet be replaced. */
  get #isAtRest() {
    const { lab, run } = this.app;
    return lab !== null && !run.failure && !run.busy && !run.awaitsRun && !this.figure.isRestarting;
  }

  async #follow(all: string[], giver: "author" | "reader") {
    const { lab, run } = this.app;
    if (!lab || run.failure) return;
    const isNew = lab !== this.#lab;
    if (isNew && this.#isAtRest) this.#adopt(lab);
    const names = lab.figureNames();
    for (const words of all) {
      this.#want(words);
      const read = readSetting(words, names);
      if (giver === "reader" && "setting" in read && read.value !== null) remedySettings.release(read.setting.name);
    }
    if (lab !== this.#lab) return;
    const values = this.#valuesFor(lab);
    const isChanged = ({ name, value }: Setting) => names.settings.some((known) => known.name === name && known.value !== value);
    this.refusal = "";
    const needsRepeat = values.some(isChanged);
    if (needsRepeat) await this.#repeat(lab, values);
    if (this.refusal === "") this.#acceptWanted(names);
    if (needsRepeat && isNew && !run.playing && this.app.lab?.famousFailurePhase() === "playing") await prepareEnding(this.app);
  }

  #want(words: string) {
    const [written = ""] = words.split("=");
    const isWithdrawal = words === written;
    const wanted = isWithdrawal ? this.#accepted.get(written) : words;
    this.#wanted.delete(written);
    if (wanted !== undefined) this.#wanted.set(written, wanted);
  }

  #acceptWanted(names: FigureNames) {
    for (const [written, words] of this.#wanted) {
      const read = readSetting(words, names);
      if ("setting" in read && read.value !== null) this.#accepted.set(written, words);
    }
  }

  /** Takes a run that the figure or a button has opened as the one to change. */
  #adopt(lab: Lab) {
    this.#lab = lab;
    this.#start = lab.savedRun();
    remedySettings.follow(lab);
  }

  #valuesFor(lab: Lab): Setting[] {
    const names = lab.figureNames();
    const values = [];
    this.#areWordsValid = true;
    for (const words of this.#wanted.values()) {
      const read = readSetting(words, names);
      if ("mistake" in read || read.value === null) this.#areWordsValid = false;
      else if (!remedySettings.has(read.setting.name)) values.push({ name: read.setting.name, value: read.value });
    }
    return values;
  }

  /** The new run reaches its moment unseen, and only then takes the old one's place. */
  async #repeat(lab: Lab, values: Setting[]) {
    const { run, runs, wasm } = this.app;
    const changed = lab.withSettings(this.#start, values);
    if (!changed.ok) return this.#refuse(changed.error);
    const { plan, event, at_us } = changed.value;
    const opened = wasm.instanceFor(run.module)?.open(run.scenario?.id ? { scenario: run.scenario.id, plan } : { plan });
    if (!opened) return;
    if (!opened.ok) return this.#refuse(opened.error);
    const next = opened.value;
    const wasPlaying = run.playing;
    lab.pause();
    if (event > 0) await next.seekEvent(event);
    if (event === 0 || next.cursor().at_us < at_us) await next.seekTime(at_us);
    if (lab !== this.app.lab) return next.free();
    const { hasSharedActions, focus } = run;
    lab.pause();
    runs.showBeside(next, false);
    run.hasSharedActions = hasSharedActions;
    run.setFocus(focus);
    this.#lab = next;
    if (wasPlaying && next.famousFailurePhase() !== "ended" && !next.goal()) this.figure.play();
  }

  #refuse(error: { message: string; hint?: string }) {
    this.refusal = refusal(error);
  }
}
