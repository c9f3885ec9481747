/** `<netsplit-figure>`: the live picture of a run in another page's text. It holds the frame of an embed that shows only its stage. */

import { h } from "../../base/dom.ts";
import { lessonAt, programAt, requireLab } from "./fence-files.ts";
import { ButtonsOf } from "./figure-buttons.ts";
import type { Absence, Controls, Send } from "./figure-controls.ts";
import { PointsOf } from "./figure-points.ts";
import { connect, type Message, SCRIPT } from "./frame.ts";
import { headOf } from "./lesson-head.ts";
import { type Entry, entriesOfFile, mistakesBox } from "./mistakes.ts";
import { invalidValue, isLessonFile, OF_FIGURES, OPTIONS, SCENARIO } from "./options.ts";
import { onPageChange } from "./page-changes.ts";
import { chooseModule } from "./shared-module.ts";
import { followTheme, themeAround } from "./theme.ts";
import { language, t } from "./words.ts";

export type Pressed = { ok: true } | { ok: false; message: string };

/** The embed's messages that become events of the element. Each has its content in the field that this names. */
const EVENTS: Record<string, string> = { state: "state", event: "event", verdict: "verdict", completed: "state" };
/** The heights that the options add below the picture, in pixels. They are those of `embed/figure-poster.css`. */
const CAPTION_HEIGHT = 16;
const TIME_HEIGHT = 44;
/** The height with the algorithm, which stands below the picture up to a width of 720 pixels. */
const WITH_ALGORITHM = "clamp(480px, 480px + (720px - 100cqw) * 1000, 880px)";

export class FigureElement extends HTMLElement {
  static observedAttributes = ["src", "program", ...OF_FIGURES];

  readonly #place = h("div");
  readonly #controls: Controls[] = [new ButtonsOf(this), new PointsOf(this)];
  /** Resolves to the way to the embed once that listens, or to null if the figure cannot be shown. */
  #connection = later<Send | null>();
  /** The requests that wait for their answers, by id. */
  readonly #answers = new Map<string, (reply: Message | null) => void>();
  #requests = 0;
  #stopFollowingPage = () => {};
  /** Counts the starts, so that an outdated one can give up. */
  #starts = 0;

  constructor() {
    super();
    this.attachShadow({ mode: "open" }).append(this.#place);
  }

  connectedCallback() {
    this.#stopFollowingPage = onPageChange(() => {
      for (const controls of this.#controls) controls.update();
    });
    this.#startSoon();
  }

  disconnectedCallback() {
    this.#stopFollowingPage();
  }

  attributeChangedCallback() {
    if (this.isConnected) this.#startSoon();
  }

  /** Does what a button with these words does, such as `crash leader`. */
  async press(words: string): Promise<Pressed> {
    const reply = await this.request({ type: "press", intent: String(words) });
    if (!reply) return notShown();
    return reply.type === "error" ? { ok: false, message: reply.message ?? "" } : { ok: true };
  }

  /** Sends a command as soon as the embed listens. Resolves to its `done` or `error`, or to null if the figure cannot be shown. */
  async request(command: object): Promise<Message | null> {
    const send = await this.#connection.promise;
    if (!send) return null;
    const id = `request ${++this.#requests}`;
    send({ ...command, id });
    return new Promise((answer) => this.#answers.set(id, answer));
  }

  /** Takes its room at once. The frame waits for the rest of the page, whose other figures decide which module it loads. */
  #startSoon() {
    const start = ++this.#starts;
    this.#disconnect("reset");
    this.#reserveRoom();
    const begin = () => setTimeout(() => start === this.#starts && this.isConnected && this.#start(start));
    if (document.readyState === "loading") addEventListener("DOMContentLoaded", begin);
    else begin();
  }

  #disconnect(absence: Absence) {
    for (const controls of this.#controls) controls.disconnect(absence);
    for (const answer of this.#answers.values()) answer(null);
    this.#answers.clear();
    if (this.#connection.isSettled) this.#connection = later();
  }

  #reserveRoom() {
    const rows = (this.#option("caption") === "1" ? CAPTION_HEIGHT : 0) + (this.#option("time") === "1" ? TIME_HEIGHT : 0);
    const height = Number(this.#option("height"));
    this.#place.replaceChildren();
    const picture = this.#option("algorithm") === "1" ? WITH_ALGORITHM : "clamp(380px, 58cqw, 460px)";
    this.#place.style.height = height ? `${height}px` : `calc(${picture} + ${rows}px)`;
  }

  /** An attribute without a value is a flag that is on. */
  #option(name: string) {
    const value = this.getAttribute(name)?.trim();
    return value === "" ? "1" : value;
  }

  get #source() {
    return this.getAttribute("src")?.trim() ?? "";
  }

  /** The path of the program file, or an empty text. */
  get #program() {
    return this.getAttribute("program")?.trim() ?? "";
  }

  async #start(start: number) {
    const isOnDisk = !/^https?:$/.test(location.protocol);
    if (isOnDisk && this.children.length > 0) return this.#replaceWith(h("slot"));
    if (isOnDisk) return this.#refuse(t("Open this page through a web server, not from a disk."));
    const mistakes = this.#mistakes();
    if (mistakes.length > 0) return this.#explain(mistakes);
    try {
      const [, lesson, program] = await Promise.all([
        requireLab(SCRIPT),
        isLessonFile(this.#source) ? lessonAt(this.#source) : undefined,
        this.#program ? programAt(this.#program) : undefined,
      ]);
      if (start === this.#starts) this.#connect(lesson, program);
    } catch (error) {
      if (start === this.#starts) this.#refuse((error as Error).message);
    }
  }

  #mistakes(): Entry[] {
    const mistakes: Entry[] = [];
    if (!isLessonFile(this.#source) && addressIn(this.#source) === null) {
      const message = t("Write a scenario's id, a link to a run, or the path of a lesson file that ends in .toml.");
      mistakes.push({ where: "src", source: this.#source, message });
    }
    for (const name of OF_FIGURES) {
      const [values, example] = OPTIONS[name];
      const value = this.#option(name);
      if (value !== undefined && !values.test(value))
        mistakes.push({ where: name, source: value, message: invalidValue(`${name}="${example}"`) });
    }
    return mistakes;
  }

  #frameAddress(lesson: string | undefined) {
    const url = new URL(lesson === undefined ? `embed.html#${addressIn(this.#source)}` : "embed.html?picture=none", SCRIPT);
    const query: Record<string, string> = { figure: "1", links: "0", theme: themeAround(this), lang: language };
    Object.assign(query, questionIn(this.#source));
    for (const name of OF_FIGURES) {
      const value = this.#option(name);
      if (value !== undefined && name !== "height") query[name] = value;
    }
    // No poster can show a program.
    if (this.#program) query.picture = "none";
    for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
    chooseModule(url, lesson);
    return url;
  }

  /** @param lesson the text of the lesson file, if `src` names one */
  #connect(lesson: string | undefined, program: { name: string; file: Blob } | undefined) {
    const name = this.querySelector("img")?.alt || t("Netsplit: {scenario}", { scenario: this.#source.slice(0, 80) });
    const { frame, send } = connect(this.#frameAddress(lesson), this.title || name, (message) => {
      if (message.type === "ready") greet();
      this.#receive(message, lesson ?? "");
    });
    const setTheme = () => {
      const theme = this.#option("theme") ?? themeAround(this);
      // A frame is transparent only if it has the color scheme of its document.
      frame.style.colorScheme = theme;
      return theme;
    };
    const greet = () => {
      send({ type: "theme", theme: setTheme() });
      if (lesson !== undefined) send({ type: "offer", text: lesson, title: headOf(lesson).title || this.#source });
      if (program) send({ type: "program", ...program });
      for (const controls of this.#controls) controls.connect(send);
      this.#connection.resolve(send);
    };
    frame.style.height = "100%";
    setTheme();
    this.#place.replaceChildren(frame);
    followTheme(frame, () => send({ type: "theme", theme: setTheme() }));
  }

  #receive(message: Message, lesson: string) {
    const { type, id, mistakes } = message;
    const answer = this.#answers.get(id ?? "");
    this.#answers.delete(id ?? "");
    answer?.(message);
    for (const controls of this.#controls) controls.receive(message);
    if (type === "refused" && mistakes?.length) this.#explain(entriesOfFile(this.#source, lesson, message));
    else if (type === "refused") this.#refuse(message.message ?? "");
    const field = EVENTS[type];
    if (field) this.dispatchEvent(new CustomEvent(`netsplit-${type}`, { bubbles: true, detail: Reflect.get(message, field) }));
  }

  #refuse(message: string) {
    this.#explain([{ where: "src", source: this.#source, message }]);
  }

  #explain(entries: Entry[]) {
    this.#replaceWith(mistakesBox(t("This figure cannot be shown."), entries));
  }

  #replaceWith(content: HTMLElement) {
    this.#disconnect("failed");
    this.#connection.resolve(null);
    this.#place.style.height = "";
    this.#place.replaceChildren(content);
  }
}

const notShown = (): Pressed => ({ ok: false, message: t("This figure cannot be shown.") });

/** The part of a scenario's id or of a link that follows `#` in an embed's address, or null if the text is neither. */
function addressIn(source: string) {
  const address = source.replace(/^[^#]*#/, "");
  return SCENARIO.test(address) || /^v\d+\.[\w.*-]+$/.test(address) ? address : null;
}

/** The settings of a link that hides its answers, which say what it asks. */
function questionIn(source: string) {
  const query = new URLSearchParams(/\?([^#]*)#/.exec(source)?.[1]);
  if (query.get("answers") !== "0") return {};
  return Object.fromEntries([...query].filter(([name]) => ["answers", "view", "model"].includes(name)));
}

/** A promise with the function that resolves it. */
function later<T>() {
  let settle = (_value: T) => {};
  const result = {
    promise: new Promise<T>((resolve) => (settle = resolve)),
    isSettled: false,
    resolve(value: T) {
      result.isSettled = true;
      settle(value);
    },
  };
  return result;
}
