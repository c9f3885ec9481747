/** Tells a page about the words of its buttons and pointing words: their wrong names at once, and all else once the lab has loaded. */

import { fetchFile } from "../../base/download/files.ts";
import type { Names } from "../../netsplit.js";
import type { Embed } from "./embed.ts";
import { mistakeInPoint, mistakeInPress } from "./figure-names.ts";
import type { FigurePointer, Target } from "./figure-pointer.ts";
import type { Obstacle } from "./figure-presses.ts";

/** A file of `scripts/site/names.mjs`. `of` has the ids of scenarios, and `PLAYGROUND.ID` for a famous failure. */
type NamesFile = { of: string[]; names: Names }[];

/** What only a loaded lab knows. */
type Loaded = { obstacleOf(words: string, all: string[]): Obstacle | null; pointer: FigurePointer; isReady(): boolean };

export class FigureWatch {
  #intents: string[] = [];
  #points: string[] = [];
  /** The words that the reader points at now. */
  #pointed: string[] = [];
  /** The names of each run that the figure has shown or can show. The open run's are first. */
  #known: Names[] = [];
  #fetching: Promise<void> | null = null;
  #loaded: Loaded | null = null;
  /** The latest message of each type. */
  readonly #told = new Map<string, string>();

  constructor(
    private readonly embed: Embed,
    private readonly tell: (type: string, content: object) => void,
  ) {
    void this.#followLab();
  }

  watchButtons(intents: string[]) {
    this.#intents = intents;
    void this.#lookSoon();
  }

  watchPoints(points: string[]) {
    this.#points = points;
    void this.#lookSoon();
  }

  point(words: string[]) {
    this.#pointed = words;
    this.#loaded?.pointer.point(words);
  }

  async #followLab() {
    const app = await this.embed.loaded;
    const { FigurePointer, obstacleOf } = await import("./lab.ts");
    this.#loaded = {
      obstacleOf: (words, all) => obstacleOf(app, words, all),
      pointer: new FigurePointer(app),
      isReady: () => Boolean(app.lab) && !app.run.failure && !app.run.busy,
    };
    const learn = () => {
      const names = app.run.failure ? undefined : app.lab?.names();
      if (names) this.#known = [names, ...this.#known.filter((other) => JSON.stringify(other) !== JSON.stringify(names))];
    };
    learn();
    app.on(["open"], learn);
    app.on(["open", "moment", "branches", "look"], () => void this.#lookSoon(), { slow: true });
    this.point(this.#pointed);
    await this.#lookSoon();
  }

  async #lookSoon() {
    if (this.#intents.length + this.#points.length === 0) return;
    await (this.#fetching ??= this.#fetchNames());
    if (this.#known.length === 0 || this.#loaded?.isReady() === false) return;
    this.#tellIfNew("obstacles", Object.fromEntries(this.#intents.map((words) => [words, this.#obstacleOf(words)])));
    this.#tellIfNew("targets", this.#targets());
  }

  /** A figure without a poster is no built-in run, and loads with the page. */
  async #fetchNames() {
    const id = this.embed.figure?.options.poster?.replace(/\.figure$/, "");
    if (!id) return;
    const [scenario] = id.split(".");
    try {
      const file: NamesFile = await (await fetchFile(`data/names/${id.split("/")[0]}.json`)).json();
      const own = file.filter(({ of }) => of.includes(id));
      const related = file.filter(({ of }) => of.some((other) => other.split(".")[0] === scenario));
      for (const { names } of [...own, ...related]) this.#known.push(names);
    } catch {
      // The lab has the names too, once it has loaded.
    }
  }

  /** A name is right if any of the figure's runs has it, because a button may open another one. */
  #mistake(mistakeIn: (names: Names) => string) {
    const mistakes = this.#known.map(mistakeIn);
    return mistakes.includes("") ? "" : (mistakes[0] ?? "");
  }

  #obstacleOf(words: string): Obstacle | null {
    const message = this.#mistake((names) => mistakeInPress(words, names));
    return message ? { message, isWrong: true } : (this.#loaded?.obstacleOf(words, this.#intents) ?? null);
  }

  #targets(): Record<string, Target> {
    const found = this.#loaded?.pointer.targetsOf(this.#points) ?? [];
    const targetOf = (words: string, index: number): Target => {
      const mistake = this.#mistake((names) => mistakeInPoint(words, names, this.embed.options.algorithm));
      return mistake ? { mistake } : (found[index] ?? {});
    };
    return Object.fromEntries(this.#points.map((words, index) => [words, targetOf(words, index)]));
  }

  #tellIfNew(type: "obstacles" | "targets", content: object) {
    if (JSON.stringify(content) === (this.#told.get(type) ?? "{}")) return;
    this.#told.set(type, JSON.stringify(content));
    this.tell(type, { [type]: content });
  }
}
