/** `fence.js`, a classic script for other sites: it replaces each `netsplit` code fence with an embed of the lab beside it. */

import { h } from "../../base/dom.ts";
import { isMissing, lessonAt, requireLab } from "./fence-files.ts";
import { type Fence, linesOf, type Mistake, readFence } from "./fence-text.ts";
import { ASK_MS, connect, type Message } from "./frame.ts";
import { headOf } from "./lesson-head.ts";
import { followTheme, themeAround } from "./theme.ts";
import { language, t } from "./words.ts";

const SCRIPT = (document.currentScript as HTMLScriptElement).src;
/** What MkDocs, its SuperFences, reveal.js and Sphinx make of a code fence. */
const FENCES = "pre > code.language-netsplit, pre.netsplit, pre > code.netsplit, div.highlight-netsplit, div.language-netsplit";

function replaceFences() {
  for (const found of document.querySelectorAll(FENCES)) {
    if (!found.isConnected) continue;
    const code = found.querySelector("code") ?? found.querySelector("pre") ?? found;
    const place = h("div", { class: "netsplit-embed" });
    place.style.margin = "1em 0";
    (found.closest("pre") ?? found).replaceWith(place);
    const fence = readFence(code.textContent ?? "");
    if ("message" in fence) showMistakes(place, [fence]);
    else if (!/^https?:$/.test(location.protocol))
      showMistakes(place, [{ ...fence.target, message: t("Open this page through a web server, not from a disk.") }]);
    else embed(place, fence);
  }
}

function embed(place: HTMLElement, { target, isFile, options: { height, ...options } }: Fence) {
  const url = new URL(isFile ? "embed.html?picture=none" : `embed.html#${target.source}`, SCRIPT);
  // On a slide, a clicker performs the steps.
  const story = place.closest(".reveal") ? {} : { story: "1" };
  const query = { ...story, theme: themeAround(place), lang: language, ...options };
  for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);

  const refuse = (message: string) => showMistakes(place, [{ ...target, message }]);
  const opening = openingOf(target.source, isFile);
  opening.catch(({ message }) => refuse(message));
  const open = () =>
    opening.then(
      (command) => command && send({ ...command, id: "open" }),
      () => {},
    );
  const setTheme = () => options.theme || send({ type: "theme", theme: themeAround(place) });
  let awaitsRetry = false;

  const onRefusal = async ({ code, message = "", mistakes }: Message) => {
    if (code === "out-of-view") return void setTimeout(open, ASK_MS);
    // The embed itself offers to repeat a failed download.
    if (code === "stopped") return void (awaitsRetry = true);
    if (!mistakes?.length) return refuse(message);
    const lines = linesOf((await opening)?.text ?? "");
    const shown = mistakes.map(({ line, message, hint }) => ({
      line,
      source: lines[line - 1]?.source ?? "",
      message: `${message} ${hint}`,
    }));
    showMistakes(place, shown, target.source);
  };
  const { frame, send } = connect(url, t("Netsplit: {scenario}", { scenario: target.source }), (message) => {
    if (message.type === "ready") setTheme();
    if (message.type === "ready" || (awaitsRetry && message.state?.loaded)) {
      awaitsRetry = false;
      void open();
    }
    if (message.type === "resize" && !height) frame.style.height = `${message.height}px`;
    if (message.id === "open") frame.style.opacity = "";
    if (message.type === "refused" || (message.type === "error" && message.id === "open")) void onRefusal(message);
  });
  Object.assign(frame.style, { height: `${height ?? 560}px`, outline: "1px solid #8888" });
  // Until the embed has the file, it has no title, and Play would start its default scenario.
  if (isFile) frame.style.opacity = "0";
  place.append(frame, fullScreenButton(frame));
  followTheme(place, setTheme);
}

type Opening = { type: string; text?: string; title?: string; question?: string; address?: string } | null;

/** The first message to the embed, if it needs one. */
async function openingOf(target: string, isFile: boolean): Promise<Opening> {
  await requireLab(SCRIPT);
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

/** @param file the lesson file that has the mistakes, if they are not in the code fence */
function showMistakes(place: HTMLElement, mistakes: Mistake[], file?: string) {
  const entries = mistakes.map(({ line, source, message }) => {
    const where = file ? t("Line {line} of {file}:", { line, file }) : t("Line {line} of the netsplit block:", { line });
    return h("p", null, h("strong", null, where), " ", source && h("code", null, source.slice(0, 160)), h("br"), message);
  });
  const box = h("div", { role: "alert" }, h("p", null, t("This lesson cannot be shown.")), entries);
  box.style.cssText = `padding: 0 16px; border: 1px solid #8888; border-left: 4px solid #d9463e; font-size: 16px; text-align: left;
    overflow-wrap: anywhere`;
  for (const line of box.querySelectorAll("p")) line.style.margin = "12px 0";
  place.replaceChildren(box);
}

function start() {
  replaceFences();
  // Slide decks render their Markdown later, and some sites change pages without a reload.
  new MutationObserver(replaceFences).observe(document.body, { childList: true, subtree: true });
}

if (document.readyState === "loading") addEventListener("DOMContentLoaded", start);
else start();
