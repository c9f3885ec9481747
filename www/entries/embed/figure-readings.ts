/** Tells a page what its sliders and outputs show: their wrong names at once, and all else once the lab has loaded. */

import type { App } from "../../app/app.ts";
import { fetchFile } from "../../base/download/files.ts";
import type { FigureNames, Lab, Names } from "../../netsplit.js";
import type { Embed } from "./embed.ts";
import type { Figure } from "./figure.ts";
import { hasNodeOf } from "./figure-names.ts";
import { relatedNames } from "./figure-related.ts";
import type { Rerun } from "./figure-rerun.ts";
import { isWrongOutput, noSuchOutput, readSetting } from "./figure-values.ts";

/** `holds` says whether the run has the value in the words, and `amount` is the run's value in their unit. */
export type SettingReading = { mistake?: string; holds?: boolean; amount?: number };
export type OutputReading = { mistake?: string; text?: string };

/** By the page's words. All are about the same run and moment. `refusal` says why that run lacks the page's values. */
export type Readings = { settings: Record<string, SettingReading>; outputs: Record<string, OutputReading>; refusal: string };

/** A file of `scripts/site/names.mjs`, with the names of a system's playground. */
type NamesFile = FigureNames & { roles: string[] };

export class FigureReadings {
  #settings: string[] = [];
  #outputs: string[] = [];
  /** The values that came before the lab had loaded. */
  #preset: string[] = [];
  #file: NamesFile | null = null;
  #related: Names[] = [];
  #rerun: Rerun | null = null;
  readonly #followed: Promise<Rerun>;
  #told = "";

  constructor(
    private readonly embed: Embed,
    private readonly figure: Figure,
    private readonly tell: (type: string, content: object) => void,
  ) {
    this.#followed = this.#followLab();
    void this.#fetchNames();
  }

  watchSettings(all: string[]) {
    this.#settings = all;
    this.#look();
  }

  watchOutputs(names: string[]) {
    this.#outputs = names;
    this.#look();
  }

  /** Takes the values that the page's author wrote, without loading the lab for that. */
  async preset(all: string[]) {
    if (this.#rerun) await this.#rerun.preset(all);
    else this.#preset.push(...all);
  }

  /** Takes the reader's values. Resolves once the figure shows their run. */
  async set(all: string[]) {
    await this.embed.load();
    const rerun = await this.#followed;
    await rerun.set(all);
    if (this.#outputs.length > 0) await rerun.skipToResult();
  }

  async #followLab() {
    const [app, related] = await Promise.all([this.embed.loaded, relatedNames()]);
    this.#related = related;
    const { Rerun } = await import("./lab.ts");
    const rerun = (this.#rerun = new Rerun(app, this.figure, () => this.#look()));
    app.on(["open", "moment", "branches", "failed"], () => this.#look(), { slow: true });
    await rerun.preset(this.#preset);
    return rerun;
  }

  /** A figure without a poster loads with the page. */
  async #fetchNames() {
    const system = this.figure.options.poster?.split("/")[0];
    if (!system) return;
    try {
      this.#file = await (await fetchFile(`data/names/${system}.settings.json`)).json();
      this.#look();
    } catch {
      // The lab has the names too, once it has loaded.
    }
  }

  #look() {
    const { app } = this.embed;
    const readings = app && this.#rerun ? this.#ofRun(app, this.#rerun) : this.#ofFile();
    if (!readings || JSON.stringify(readings) === this.#told) return;
    this.#told = JSON.stringify(readings);
    this.tell("readings", { readings });
  }

  #ofFile(): Readings | null {
    const names = this.#file;
    if (!names) return null;
    const ofSetting = (words: string) => {
      const read = readSetting(words, names);
      return "mistake" in read ? read : {};
    };
    const ofOutput = (name: string) => (isWrongOutput(name, names, names.roles) ? { mistake: noSuchOutput(name, names) } : {});
    return { settings: byWords(this.#settings, ofSetting), outputs: byWords(this.#outputs, ofOutput), refusal: "" };
  }

  /** Null while the run is about to be replaced. */
  #ofRun({ lab, run }: App, rerun: Rerun): Readings | null {
    if (!lab || run.failure) return { settings: {}, outputs: {}, refusal: "" };
    if (!rerun.isDone || run.busy) return null;
    const names = lab.figureNames();
    const ofSetting = (words: string) => {
      const read = readSetting(words, names);
      return "mistake" in read ? read : { holds: read.value === read.setting.value, amount: read.setting.value / read.scale };
    };
    const ofOutput = (name: string) => {
      const text = lab.output(name);
      if (text === null) return this.#ofMissingOutput(name, lab, names);
      return rerun.hasAllValues ? { text } : {};
    };
    return { settings: byWords(this.#settings, ofSetting), outputs: byWords(this.#outputs, ofOutput), refusal: rerun.refusal };
  }

  /** An output is only empty if its node belongs to another run that a button can open. */
  #ofMissingOutput(name: string, lab: Lab, names: FigureNames): OutputReading {
    const isElsewhere = !hasNodeOf(name, lab.names()) && this.#related.some((other) => hasNodeOf(name, other));
    const roles = this.#related.flatMap((other) => other.roles);
    return isElsewhere && !isWrongOutput(name, names, roles) ? {} : { mistake: noSuchOutput(name, names) };
  }
}

const byWords = <Reading>(all: string[], read: (words: string) => Reading) =>
  Object.fromEntries(all.map((words) => [words, read(words)]));
