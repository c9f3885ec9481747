/**
 * The state of one laboratory, made of parts. Each part's constructor names the parts it needs, which are above it in this table.
 *
 * Elements read `app.lab` when `app.on` tells them of a change, and send their commands to a part, as in `app.actions.press(intent)`.
 *
 * | Part | Job |
 * |---|---|
 * | `settings` | The user's preferences |
 * | `frames` | Change notifications; requests no frame while nothing changes |
 * | `wasm` | The instances of the wasm, and the change from a small module to the full one |
 * | `run` | The open run, and its backup outside the wasm |
 * | `caption` | The sentence below the stage, including refusals |
 * | `time` | Play, step and seek, with one cursor |
 * | `actions` | The user's actions, undo and branches |
 * | `presenter` | Hands Play and a clicker to the lab, which performs a lesson's steps where the story is hidden |
 * | `look` | View, panel and the one selection |
 * | `address` | Reads and writes the URL |
 * | `runs` | Opens runs and saves previous ones |
 * | `navigation` | Follows links and the browser's history |
 * | `recovery` | Reopens the run after a trap |
 * | `code` | The user's drafts, and the code that may run |
 */

import { firstModule, SHARED_MODULE } from "../base/download/modules.ts";
import { speak, t } from "../base/language.ts";
import { Settings } from "../base/preferences.ts";
import { tracked, unsettleOnInput } from "../base/settled.ts";
import type { Lang } from "../netsplit.js";
import { AddressBar } from "./address/address-bar.ts";
import { openFamousFailure } from "./address/famous-failure-address.ts";
import { Navigation } from "./address/navigation.ts";
import { restoreLeftBranches } from "./address/reload.ts";
import { Code } from "./code/code.ts";
import { showNotice } from "./elements/notice.ts";
import { waitInDialog } from "./elements/waiting.ts";
import { Explorer } from "./explorer/explorer.ts";
import { SearchLesson } from "./explorer/lesson.ts";
import { type Change, Frames } from "./frames.ts";
import { translateFirstRuns } from "./lesson/first-run.ts";
import { Presenter } from "./lesson/presenter.ts";
import { followStepViews } from "./lesson/step-views.ts";
import { Walk } from "./lesson/walkthrough.ts";
import { openedTrack } from "./progress/own-track.ts";
import { followCourse } from "./progress/path.ts";
import { recordProgress } from "./progress/record.ts";
import { Actions } from "./run/actions.ts";
import { forgetBranches } from "./run/branches.ts";
import { Captions } from "./run/caption.ts";
import { followGiven } from "./run/given.ts";
import { Look } from "./run/look.ts";
import { reopenRecording } from "./run/recording.ts";
import { OpenRun } from "./run/run.ts";
import { Runs, toldOf } from "./run/runs.ts";
import { Time } from "./run/time.ts";
import { Recovery } from "./wasm/recovery.ts";
import { Wasm } from "./wasm/wasm.ts";

const CHANGES_BRANCHES: Change[] = ["open", "moment", "branches"];
const CHANGES_QUERY: Change[] = ["open", "look", "panel", "settings"];

/**
 * What a file may use of the lab: the parts that it names, the Lab handle and the change notifications. A file of functions declares
 * `type App = Parts<"run" | "time">`, and an element extends `Part<"run" | "time">`. A caller must have the parts of what it calls.
 */
export type Parts<Name extends keyof App = never> = Pick<App, Name | "lab" | "on" | "changed">;

export class App {
  readonly settings = new Settings();
  readonly frames: Frames = new Frames({
    playing: () => this.run.playing,
    busy: () => this.run.busy,
    // No message may cross a line whose sides are already counted.
    advance: (elapsedMs) => this.presenter.advance(this.look.viewport.aimed ? 0 : elapsedMs),
    changed: (changes) => {
      if (this.lab && changes.some((change) => CHANGES_BRANCHES.includes(change))) forgetBranches(this.lab);
    },
    drawing: (changes) => {
      if (this.lab && !this.run.failure && !this.run.busy) this.runs.opened();
      if (CHANGES_QUERY.some((change) => changes.has(change))) this.address.writeLook();
    },
  });
  readonly wasm: Wasm = new Wasm(
    (error, report) => this.recovery.fail(error, report),
    // Until a run is open, the caption shows the download.
    (job) => (this.lab ? waitInDialog(job, this.wasm.download) : job),
  );
  readonly run = new OpenRun(this.frames);
  readonly caption = new Captions(this.frames, this.run);
  readonly time = new Time(this.settings, this.frames, this.run, this.caption);
  readonly actions = new Actions(this.settings, this.frames, this.run, this.caption, this.time);
  readonly walk = new Walk(this.settings, this.frames, this.run, this.caption, this.time, this.actions);
  readonly presenter = new Presenter(this.settings, this.frames, this.run, this.time, this.actions, this.walk);
  readonly look = new Look(this.settings, this.frames, this.run, this.caption, this.time);
  readonly address: AddressBar = new AddressBar(this.settings, this.run, this.look, (look) => showNotice(this, look));
  readonly runs: Runs = new Runs(this);
  readonly navigation: Navigation = new Navigation(
    this.settings,
    this.frames,
    this.run,
    this.caption,
    this.time,
    this.look,
    this.address,
    this.wasm,
    this.runs,
    {
      lab: () => this.recovery.again("address"),
      recording: (left) => reopenRecording(this, left),
      branches: (left) => restoreLeftBranches(this, left),
      stop: (stop) => this.walk.goTo(stop),
      famousFailure: (id) => openFamousFailure(this, id),
    },
  );
  readonly recovery = new Recovery(this.frames, this.run, this.look, this.address, this.wasm, this.runs, this.navigation);

  readonly on = this.frames.on.bind(this.frames);
  readonly changed = this.frames.changed.bind(this.frames);

  readonly code: Code = new Code(this);
  readonly explorer: Explorer = new Explorer(this);
  readonly searchLesson: SearchLesson = new SearchLesson(this);

  constructor() {
    unsettleOnInput();
    this.presenter.search = this.searchLesson;
    // Before any element subscribes, so that elements draw the new place and progress.
    followCourse(this);
    recordProgress(this);
    followStepViews(this);
    followGiven(this);
    this.settings.addEventListener("change", () => {
      this.lab?.pauseOn("violation", this.settings.values.stopAtViolation);
      this.changed("settings");
    });
    document.addEventListener("visibilitychange", () => {
      if (document.hidden && this.run.playing) this.time.pause();
    });
  }

  get lab() {
    return this.run.lab;
  }

  /**
   * Loads the wasm and opens the run in the URL.
   * @param openFirst opens a lesson file in its place
   */
  start(openFirst?: () => Promise<unknown>) {
    return tracked(this.#start(openFirst));
  }

  async #start(openFirst?: () => Promise<unknown>) {
    this.navigation.readAddress();
    try {
      // The course names the lesson files of a lecturer's track, and so must read them.
      const hasFiles = openedTrack()?.items.some((item) => typeof item !== "string");
      await this.wasm.load(Boolean(hasFiles || (openFirst && (await firstModule()) !== SHARED_MODULE)));
    } catch (error) {
      this.recovery.fail(error);
      return;
    }
    await this.navigation.begin(openFirst);
  }

  /** Switches the language. Elements that show text must be rebuilt. */
  async speak(code: Lang) {
    if (!(await tracked(speak(code)))) return this.caption.say(t("The language could not be loaded."));
    await tracked(this.wasm.learn());
    this.settings.set("lang", code);
    this.address.writeLanguage(code);
    if (!this.lab) return;
    this.lab.setLanguage(code);
    this.run.scenario = toldOf(this.lab);
    this.run.describe();
    this.runs.translate();
    this.runs.title();
    void this.code.tests?.translate();
    await tracked(translateFirstRuns(this));
    this.caption.tell("retell");
  }
}
