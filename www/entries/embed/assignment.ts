/** The scenario that the host page has assigned: it resumes the reader's work, and reports the progress. Loaded on demand. */

import { isLink } from "../../app/address/address.ts";
import { packedOf } from "../../app/address/link.ts";
import type { Parts } from "../../app/app.ts";
import { edited } from "../../app/code/drafts.ts";
import { answerTo, saveAnswer } from "../../app/lesson/prediction.ts";
import { storesNothing } from "../../base/storage.ts";
import type { ScenarioText } from "../../netsplit.js";
import { Scorer } from "./score.ts";
import { planOf, runOf, type Start, startOf, type Work, workInLink } from "./work.ts";

type App = Parts<"wasm" | "run" | "time" | "look" | "runs" | "code">;

export type Progress = {
  /** 100 if the assignment is complete, or else the percentage of an exercise's points. Null if there is neither. */
  score: number | null;
  /** Both count from 0. */
  prediction: { chosen: number; right: number } | null;
  work: string;
};

const HIDDEN_LOOK_MS = 1000;

/** Ends the reports about the previous assignment. */
let stopReporting = () => {};

/**
 * Makes the open run the assignment.
 * @param work from an earlier `Progress`, a link, or empty
 * @param report gets null while another scenario is open
 * @returns false if the work, or a part of it, does not open
 */
export async function assign(app: App, work: string, report: (progress: Progress | null) => void) {
  stopReporting();
  const assignment = new Assignment(app);
  // The text comes from the host page, and may have any form.
  const isResumed = work === "" || (await assignment.resume(work).catch(() => false));
  let reported = "";
  const look = () => {
    if (!app.lab || app.run.failure || app.run.busy || app.run.isPreview) return;
    const progress = assignment.progress();
    const text = JSON.stringify(progress);
    // Work that did not open may fit the next correction, so it stays until the reader does something.
    if (progress && !isResumed && reported === "") progress.work = work;
    if (text !== reported) report(progress);
    reported = text;
  };
  const stop = app.on(["open", "moment", "branches", "code"], look, { slow: true });
  // A prediction changes nothing in the app.
  addEventListener("change", look);
  // Tests go on in a hidden tab, but the app's listeners wait for a frame.
  const timer = setInterval(() => document.hidden && look(), HIDDEN_LOOK_MS);
  stopReporting = () => {
    stop();
    clearInterval(timer);
    removeEventListener("change", look);
  };
  look();
  return isResumed;
}

class Assignment {
  readonly #start: Start;
  /** The texts of the first run. A run with a fix or other settings has no prediction. */
  readonly #texts: ScenarioText | null;
  readonly #scorer: Scorer;

  constructor(private readonly app: App) {
    this.#start = startOf(app.run.need());
    this.#texts = app.run.scenario;
    this.#scorer = new Scorer(app, this.#start.code ?? "");
  }

  progress(): Progress | null {
    const { run, code } = this.app;
    const lab = run.need();
    const start = this.#start;
    if ((lab.scenario()?.id ?? "") !== start.scenario || lab.plan().lesson !== start.plan.lesson) return null;
    const asked = this.#texts?.prediction;
    const chosen = this.#texts && answerTo(this.#texts);
    const prediction = asked && chosen !== null ? { chosen, right: asked.right } : null;
    const work: Work = { run: runOf(lab, start) };
    if (prediction) work.answer = asked?.answers[prediction.chosen];
    if (run.program && code.text !== start.code) {
      work.code = code.text;
      work.editedMs = Number(edited.get(code.drafts.key));
    }
    if (run.program && storesNothing()) work.replaced = code.drafts.replaced ?? undefined;
    return { score: this.#scorer.score(), prediction, work: JSON.stringify(work) };
  }

  async resume(text: string) {
    const work: Work | null = isLink(text) ? await this.#readLink(text) : JSON.parse(text);
    if (!work) return false;
    const answer = this.#texts?.prediction?.answers.indexOf(work.answer ?? "") ?? -1;
    if (this.#texts && answer >= 0) saveAnswer(this.#texts, answer);
    const isOpen = await this.#resumeRun(work);
    if (this.app.run.program) this.#resumeCode(work);
    return isOpen;
  }

  async #readLink(hash: string) {
    const { wasm } = this.app;
    const packed = await packedOf(hash);
    if (!packed.ok || !(await wasm.loadTools())) return null;
    const opened = wasm.instance?.open({ link: packed.value });
    if (!opened?.ok) return null;
    return workInLink(opened.value, this.#start).finally(() => opened.value.free());
  }

  async #resumeRun({ run }: Work) {
    if (!run) return true;
    const { app } = this;
    const { scenario, version } = this.#start;
    const plan = planOf(run, this.#start);
    if (!plan) return false;
    const before = app.run.n;
    await app.runs.openWithoutAddress(scenario ? { scenario, plan } : { plan });
    if (app.run.n === before) return false;
    // A corrected plan has other events.
    if (run.version === version) await app.time.seekEvent(run.event, run.at_us);
    else if (run.actions.length > 0) await app.time.seekTime(run.at_us);
    return true;
  }

  /** The editor gets the newer of the work's code and this browser's draft. The other stays restorable. */
  #resumeCode({ code, replaced, editedMs = Date.now() }: Work) {
    const { drafts } = this.app.code;
    drafts.show("mine");
    if (typeof replaced === "string") drafts.replaced = replaced;
    this.app.changed("code");
    if (typeof code !== "string" || code === drafts.text) return;
    const draft = drafts.textOf("mine");
    if (draft !== null && Number(edited.get(drafts.key)) > editedMs) {
      drafts.replaced = code;
      return;
    }
    drafts.store("mine", code);
    edited.set(drafts.key, String(editedMs));
    if (draft !== null) drafts.replaced = drafts.unseen = draft;
    this.app.look.openCode("code");
  }
}
