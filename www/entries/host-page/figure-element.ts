/**
 * `<netsplit-figure>`: the live picture of a run in another page's text. It holds the frame of an embed that shows only its stage.
 *
 * A loaded frame takes about 20 MB. So a figure far out of view is unloaded: it takes its run from the frame, and hands it to a
 * new one. That shows only a picture of the run until the reader returns.
 */

import { h } from "../../base/dom.ts";
import { findEmbed, lessonAt, programAt } from "./fence-files.ts";
import { attributesOf, frameAddress, heightOf, identityOf, mistakesIn } from "./figure-attributes.ts";
import { ButtonsOf } from "./figure-buttons.ts";
import type { Absence, Controls, Send } from "./figure-controls.ts";
import { OutputsOf } from "./figure-outputs.ts";
import { PointsOf } from "./figure-points.ts";
import { SettingsOf } from "./figure-settings.ts";
import { Sight } from "./figure-sight.ts";
import { connect, type Message } from "./frame.ts";
import { headOf } from "./lesson-head.ts";
import { type Entry, entriesOfFile, mistakesBox } from "./mistakes.ts";
import { isLessonFile, OF_FIGURES } from "./options.ts";
import { onPageChange } from "./page-changes.ts";
import { chooseModule } from "./shared-module.ts";
import { Silence } from "./silence.ts";
import { followTheme, themeAround } from "./theme.ts";
import { t } from "./words.ts";

export type Pressed = { ok: true } | { ok: false; message: string };

/** What a frame opens: its address, the commands that hand it files, the text of a lesson file, and the run of an earlier frame. */
type Content = { url: URL; commands: object[]; lesson: string | undefined; kept?: string };

/** The embed's messages that become events of the element. Each has its content in the field that this names. */
const EVENTS: Record<string, string> = { state: "state", event: "event", verdict: "verdict", completed: "state" };
/** How long a far figure must have rested before it is unloaded. */
const UNLOAD_MS = 5000;
/** Gives the element a width of its own, which shrinks as an image's does. A container for queries has none. */
const RULER_STYLE = "display: grid; grid-template-columns: minmax(280px, 720px); overflow: hidden";

export class FigureElement extends HTMLElement {
  static observedAttributes = ["src", "program", "title", ...OF_FIGURES];

  readonly #place = h("div");
  readonly #slot = h("slot", { hidden: true });
  readonly #controls: Controls[] = [
    new ButtonsOf(this),
    new PointsOf(this),
    new OutputsOf(this),
    new SettingsOf(this, (why) => this.#refuse(why)),
  ];
  readonly #sight = new Sight(this.#place, () => this.#followSight());
  #attributes = attributesOf(this);
  #stopFollowingPage = () => {};

  /** Ends the present frame, or the wait for it. Null while the element is not in a page. */
  #life: AbortController | null = null;
  #embed: (ReturnType<typeof connect> & { content: Content }) | null = null;
  /** Resolves to the way to the embed once that listens, or to null if the figure cannot be shown. */
  #connection = later<Send | null>();
  /** The requests that wait for their answers, by id. */
  readonly #answers = new Map<string, (reply: Message | null) => void>();
  /** Counts the commands that the controls and the page have sent. */
  #commands = 0;
  #requests = 0;
  /** Whether the frame has loaded its lab. */
  #isLoaded = false;
  #unloadTimer = 0;

  constructor() {
    super();
    const ruler = h("div");
    ruler.style.cssText = RULER_STYLE;
    this.#place.style.overflow = "clip";
    const container = h("div", null, this.#place);
    container.style.cssText = "container-type: inline-size; break-inside: avoid";
    this.attachShadow({ mode: "open" }).append(ruler, container, this.#slot);
  }

  connectedCallback() {
    this.#attributes = attributesOf(this);
    this.#stopFollowingPage = onPageChange(() => {
      for (const controls of this.#controls) controls.update();
    });
    this.#sight.start();
    this.#startSoon();
  }

  disconnectedCallback() {
    this.#stopFollowingPage();
    this.#sight.stop();
    this.#connection.resolve(null);
    this.#disconnect("reset");
    this.#life = null;
  }

  /** With this method, `moveBefore` keeps the frame and its run. */
  connectedMoveCallback() {}

  attributeChangedCallback() {
    if (!this.#life) return;
    const before = identityOf(this.#attributes);
    this.#attributes = attributesOf(this);
    if (identityOf(this.#attributes) !== before) return this.#startSoon();
    if (this.#place.style.height) this.#place.style.height = heightOf(this.#attributes);
    if (this.#embed) this.#embed.frame.title = this.#name;
    this.#tellTheme();
  }

  /** Does what a button with these words does, such as `crash leader`. */
  async press(words: string): Promise<Pressed> {
    const reply = await this.request({ type: "press", intent: String(words) });
    if (!reply) return { ok: false, message: t("This figure cannot be shown.") };
    return reply.type === "error" ? { ok: false, message: reply.message ?? "" } : { ok: true };
  }

  /** Sends a command as soon as the embed listens. Resolves to its `done` or `error`, or to null if the figure cannot be shown. */
  async request(command: object): Promise<Message | null> {
    const connection = this.#connection;
    const send = this.#life && (await connection.promise);
    if (!send) return null;
    if (connection !== this.#connection) return this.request(command);
    const id = `request ${++this.#requests}`;
    send({ ...command, id });
    return new Promise((answer) => this.#answers.set(id, answer));
  }

  /** Takes its room at once. The frame waits for the rest of the page, whose other figures decide which module it loads. */
  #startSoon() {
    const signal = this.#disconnect("reset");
    this.#place.style.height = heightOf(this.#attributes);
    const begin = () => setTimeout(() => signal.aborted || this.#start(signal));
    if (document.readyState === "loading") addEventListener("DOMContentLoaded", begin, { signal });
    else begin();
  }

  /** Removes the frame. Returns the signal that ends whatever takes its place. */
  #disconnect(absence: Absence) {
    this.#life?.abort();
    this.#life = new AbortController();
    this.#embed = null;
    this.#isLoaded = false;
    clearTimeout(this.#unloadTimer);
    // An unloaded frame stays until the next one has its picture, in case the reader prints just then.
    if (absence !== "unloaded") this.#place.replaceChildren();
    this.#renewConnection(absence);
    return this.#life.signal;
  }

  #renewConnection(absence: Absence) {
    for (const answer of this.#answers.values()) answer(null);
    this.#answers.clear();
    if (this.#connection.isSettled) this.#connection = later();
    if (absence === "failed") this.#connection.resolve(null);
    for (const controls of this.#controls) controls.disconnect(absence);
  }

  async #start(signal: AbortSignal) {
    const isOnDisk = !/^https?:$/.test(location.protocol);
    this.#slot.hidden = !isOnDisk && !hasSwallowedText(this);
    if (isOnDisk && this.children.length > 0) return this.#fail();
    if (isOnDisk) return this.#refuse(t("Open this page through a web server, not from a disk."));
    const mistakes = mistakesIn(this.#attributes);
    if (mistakes.length > 0) return this.#explain(mistakes);
    try {
      const content = await this.#findContent();
      if (!signal.aborted) this.#connect(content, signal);
    } catch (error) {
      if (!signal.aborted) this.#refuse((error as Error).message);
    }
  }

  async #findContent(): Promise<Content> {
    const { src, program: programPath } = this.#attributes;
    const [embed, lesson, program] = await Promise.all([
      findEmbed(),
      isLessonFile(src) ? lessonAt(src) : undefined,
      programPath ? programAt(programPath) : undefined,
    ]);
    const url = frameAddress(embed, this.#attributes);
    chooseModule(url, lesson);
    const commands: object[] = [];
    if (lesson !== undefined) commands.push({ type: "offer", text: lesson, title: headOf(lesson).title || src });
    if (program) commands.push({ type: "program", ...program });
    return { url, commands, lesson };
  }

  #connect(content: Content, signal: AbortSignal) {
    const receive = (message: Message) => {
      if (message.type === "ready") {
        silence.end();
        this.#greet();
      }
      if (message.id === "resume") this.#place.querySelector("iframe:not(:last-child)")?.remove();
      this.#receive(message, content.lesson ?? "");
    };
    content.url.searchParams.set("theme", this.#theme);
    this.#embed = { ...connect(content.url, this.#name, receive, signal), content };
    const { frame } = this.#embed;
    const silence = new Silence(frame, t("This figure cannot be shown."), () => {
      this.#place.style.height = "";
      this.#renewConnection("failed");
    });
    signal.addEventListener("abort", () => silence.end());
    frame.style.height = "100%";
    this.#tellTheme();
    this.#place.append(frame);
    followTheme(this, () => this.#tellTheme(), signal);
  }

  #greet() {
    if (!this.#embed) return;
    const { send, content } = this.#embed;
    // The frame was taken for silent, or has reloaded itself after a failed download.
    if (this.#connection.isSettled) this.#renewConnection("reset");
    this.#place.style.height = heightOf(this.#attributes);
    const sendCounted = (command: object) => {
      this.#commands += 1;
      send(command);
    };
    this.#connection.resolve(sendCounted);
    this.#tellTheme();
    this.#followSight();
    for (const command of content.commands) send(command);
    if (content.kept) send({ type: "resume", id: "resume", kept: content.kept });
    for (const controls of this.#controls) controls.connect(sendCounted);
  }

  /** The figure's name for screen readers. */
  get #name() {
    const image = this.#slot.hidden ? this.querySelector("img") : null;
    return this.title || image?.alt || t("Netsplit: {scenario}", { scenario: this.#attributes.src.slice(0, 80) });
  }

  get #theme() {
    return this.#attributes.options.theme ?? themeAround(this);
  }

  #tellTheme() {
    if (!this.#embed) return;
    const theme = this.#theme;
    // A frame is transparent only if it has the color scheme of its document.
    this.#embed.frame.style.colorScheme = theme;
    this.#embed.send({ type: "theme", theme });
  }

  #followSight() {
    this.#embed?.send({ type: "conceal", concealed: this.#sight.isConcealed });
    this.#unloadLater();
  }

  #receive(message: Message, lesson: string) {
    const { type, id, state, mistakes } = message;
    this.#answers.get(id ?? "")?.(message);
    this.#answers.delete(id ?? "");
    for (const controls of this.#controls) controls.receive(message);
    if (type === "state") {
      this.#isLoaded = Boolean(state?.loaded);
      this.#unloadLater();
    }
    if (type === "refused" && mistakes?.length) this.#explain(entriesOfFile(this.#attributes.src, lesson, message));
    else if (type === "refused") this.#refuse(message.message ?? "");
    const field = EVENTS[type];
    if (field) this.dispatchEvent(new CustomEvent(`netsplit-${type}`, { bubbles: true, detail: Reflect.get(message, field) }));
  }

  #unloadLater() {
    clearTimeout(this.#unloadTimer);
    if (this.#isLoaded && this.#sight.isFar) this.#unloadTimer = window.setTimeout(() => this.#unload(), UNLOAD_MS);
  }

  async #unload() {
    // The next frame might not load.
    if (!navigator.onLine) return;
    const embed = this.#embed;
    const commandsWithKeep = this.#commands + 1;
    const reply = await this.request({ type: "keep" });
    if (!embed || embed !== this.#embed || !reply?.kept) return;
    // A later command may have changed the run.
    if (this.#commands !== commandsWithKeep || !this.#sight.isFar) return this.#unloadLater();
    embed.content.url.searchParams.set("kept", "1");
    this.#connect({ ...embed.content, kept: reply.kept }, this.#disconnect("unloaded"));
  }

  #refuse(message: string) {
    this.#explain([{ where: "src", source: this.getAttribute("src")?.trim() ?? "", message }]);
  }

  #explain(entries: Entry[]) {
    this.#fail();
    this.#place.append(mistakesBox(t("This figure cannot be shown."), entries));
  }

  #fail() {
    this.#disconnect("failed");
    this.#place.style.height = "";
  }
}

/**
 * Whether the content is the page's own text, and not a stand-in for the figure. HTML has no self-closing custom tags, so all that
 * follows `<netsplit-figure />` in its parent becomes its content.
 */
function hasSwallowedText(figure: HTMLElement) {
  if (figure.querySelector("h1, h2, h3, h4, h5, h6, netsplit-figure, button, input, select")) return true;
  const standIns = Array.from(figure.querySelectorAll("a, noscript"), (standIn) => standIn.textContent).join("");
  return figure.nextSibling === null && lettersIn(figure.textContent ?? "") > lettersIn(standIns);
}

const lettersIn = (text: string) => text.replace(/\s/g, "").length;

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
