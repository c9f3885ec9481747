/** `fence.js`, a classic script for other sites: it replaces each `netsplit` code fence with an embed of the lab beside it, or with a figure. */

import { h } from "../../base/dom.ts";
import { BLOCK_STYLE, updateBlocks } from "./fence-blocks.ts";
import { findEmbed, isMissing, lessonAt } from "./fence-files.ts";
import { type Fence, type Mistake, readFence } from "./fence-text.ts";
import { ASK_MS, connect, type Message, SCRIPT } from "./frame.ts";
import { headOf } from "./lesson-head.ts";
import { entriesOfFile, mistakesBox } from "./mistakes.ts";
import { isPageSettled, onPageChange } from "./page-changes.ts";
import { addStyle } from "./page-style.ts";
import { chooseModule } from "./shared-module.ts";
import { Silence } from "./silence.ts";
import { followTheme, themeAround } from "./theme.ts";
import { language, t } from "./words.ts";
import "./figure.ts";

/** The height of an embed until it has told its own, in pixels. */
const HEIGHT = 560;
/** Marks a page in which this script runs. A site that changes pages without a reload may load it again. */
const STARTED = Symbol.for("netsplit fences");

function replacementOf(text: string, signal: AbortSignal) {
  const fence = readFence(text);
  if (!("message" in fence) && fence.isFigure) return figureOf(fence);
  const place = h("div", { class: "netsplit-embed" });
  place.style.margin = "1em 0";
  if ("message" in fence) showMistake(place, fence);
  else void prepare(place, fence, signal);
  return place;
}

function figureOf({ target, options }: Fence) {
  const figure = document.createElement("netsplit-figure");
  for (const [name, value] of Object.entries({ src: target.source, ...options })) figure.setAttribute(name, value);
  return figure;
}

/** Takes the embed's room, and adds it once its files are found. */
async function prepare(place: HTMLElement, fence: Fence, signal: AbortSignal) {
  const { target, isFile, options } = fence;
  // The choice of each embed's module depends on all others.
  place.dataset.src = target.source;
  if (!/^https?:$/.test(location.protocol))
    return showMistake(place, { ...target, message: t("Open this page through a web server, not from a disk.") });
  place.style.height = `${options.height ?? HEIGHT}px`;
  try {
    const url = new URL(await findEmbed());
    const opening = await openingOf(target.source, isFile);
    if (!signal.aborted) embed(place, fence, { url, opening }, signal);
  } catch (error) {
    showMistake(place, { ...target, message: (error as Error).message });
  }
  place.style.height = "";
}

function embed(place: HTMLElement, fence: Fence, { url, opening }: { url: URL; opening: Opening }, signal: AbortSignal) {
  const { target, isFile } = fence;
  const { height, ...options } = fence.options;
  if (isFile) url.searchParams.set("picture", "none");
  else url.hash = target.source;
  // On a slide, a clicker performs the steps.
  const story = place.closest(".reveal") ? {} : { story: "1" };
  const query = { ...story, theme: themeAround(place), lang: language, ...options };
  for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
  chooseModule(url, opening?.text);

  const open = () => opening && send({ ...opening, id: "open" });
  const setTheme = () => options.theme || send({ type: "theme", theme: themeAround(place) });
  let awaitsRetry = false;

  const onRefusal = (refusal: Message) => {
    if (refusal.code === "out-of-view") return void setTimeout(open, ASK_MS);
    // The embed itself offers to repeat a failed download.
    if (refusal.code === "stopped") return void (awaitsRetry = true);
    if (!refusal.mistakes?.length) return showMistake(place, { ...target, message: refusal.message ?? "" });
    place.replaceChildren(
      mistakesBox(t("This lesson cannot be shown."), entriesOfFile(target.source, opening?.text ?? "", refusal)),
    );
  };
  const receive = (message: Message) => {
    if (message.type === "ready") {
      silence.end();
      setTheme();
    }
    if (message.type === "ready" || (awaitsRetry && message.state?.loaded)) {
      awaitsRetry = false;
      open();
    }
    if (message.type === "resize" && !height) frame.style.height = `${message.height}px`;
    if (message.id === "open") frame.style.opacity = "";
    if (message.type === "refused" || (message.type === "error" && message.id === "open")) onRefusal(message);
  };
  const { frame, send } = connect(url, t("Netsplit: {scenario}", { scenario: target.source }), receive, signal);
  const silence = new Silence(frame, t("This lesson cannot be shown."));
  Object.assign(frame.style, { height: `${height ?? HEIGHT}px`, outline: "1px solid #8888" });
  // Until the embed has the file, it has no title, and Play would start its default scenario.
  if (isFile) frame.style.opacity = "0";
  place.append(frame, fullScreenButton(frame));
  followTheme(place, setTheme, signal);
}

type Opening = { type: string; text?: string; title?: string; question?: string; address?: string } | null;

/** The first message to the embed, if it needs one. */
async function openingOf(target: string, isFile: boolean): Promise<Opening> {
  if (isFile) {
    const text = await lessonAt(target);
    const { title, question } = headOf(text);
    return { type: "offer", text, title: title || target, question };
  }
  // An id without a poster is probably misspelled. Only the lab can tell, so it is asked to open it.
  const poster = new URL(`data/pictures/${target.replace("/", "-").replace(/\?.*/, "")}.json`, SCRIPT);
  return (await isMissing(poster)) ? { type: "open", address: target } : null;
}

function fullScreenButton(frame: HTMLIFrameElement) {
  // An iPhone has no full screen for elements.
  if (!document.fullscreenEnabled) return "";
  const onclick = () => frame.requestFullscreen().then(() => frame.focus());
  const button = h("button", { type: "button", onclick }, t("Full screen"));
  button.style.cssText = `display: block; min-height: 32px; margin-left: auto; padding: 0 4px; border: 0; background: none;
    color: inherit; font: inherit; font-size: 14px; text-decoration: underline; cursor: pointer`;
  return button;
}

function showMistake(place: HTMLElement, { line, source, message }: Mistake) {
  const where = t("Line {line} of the netsplit block:", { line });
  place.replaceChildren(mistakesBox(t("This lesson cannot be shown."), [{ where, source, message }]));
}

if (!Reflect.has(window, STARTED)) {
  Reflect.set(window, STARTED, true);
  addStyle(BLOCK_STYLE);
  onPageChange(() => updateBlocks(replacementOf));
  if (isPageSettled()) updateBlocks(replacementOf);
}
