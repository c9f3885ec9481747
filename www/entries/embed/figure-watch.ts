/** Tells a page about the words of its buttons and pointing words: their wrong names at once, and all else once the lab has loaded. */

import type { Names } from "../../netsplit.js";
import type { Embed } from "./embed.ts";
import { mistakeInPoint, mistakeInPress } from "./figure-names.ts";
import type { FigurePointer, Target } from "./figure-pointer.ts";
import type { Obstacle } from "./figure-presses.ts";
import { relatedNames } from "./figure-related.ts";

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
    // A figure without a poster may have other nodes than any built-in run.
    const isReady = this.#loaded ? this.#loaded.isReady() : Boolean(this.embed.figure?.options.poster);
    if (this.#known.length === 0 || !isReady) return;
    this.#tellIfNew("obstacles", Object.fromEntries(this.#intents.map((words) => [words, this.#obstacleOf(words)])));
    this.#tellIfNew("targets", this.#targets());
  }

  async #fetchNames() {
    if (!this.embed.figure) return;
    const related = await relatedNames();
    this.#known.push(...related);
  }

  /** A name is right if any of the figure's runs has it, because a button may open another one. */
  #mistake(mistakeIn: (names: Names) => string) {
    const mistakes = this.#known.map(mistakeIn);
    return mistakes.includes("") ? "" : (mistakes[0] ?? "");
  }

  #obstacleOf(words: string): Obstacle | null {
    const message = this.#mistake((names) => mistakeInPress(words, names));
    if (message) return { message, isWrong: true };
    const [open] = this.#known;
    if (!this.#loaded || !open) return null;
    const mistakeInOpenRun = mistakeInPress(words, open);
    if (mistakeInOpenRun) return { message: mistakeInOpenRun, isWrong: false };
    return this.#loaded.obstacleOf(words, this.#intents);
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
