/**
 * An embed on a reveal.js slide. Keys never cross a frame's border, so the embed takes the keyboard when its slide appears. A
 * clicker then goes through the lesson's steps, and at either end the embed asks the deck for the next or previous slide.
 *
 * This works without the `parent` option, because a deck on a disk has no origin. The deck learns only which keys were pressed.
 */

import { IS_ONE_FILE } from "../../base/download/files.ts";
import type { Embed } from "./embed.ts";

/** reveal.js takes the focus from a frame once, within a second after the frame has loaded. */
const REGAIN_MS = 1500;

const PAGE_KEYS: Record<string, Way> = { PageDown: "next", PageUp: "prev" };
/** Other keys that turn slides. They are the lab's own once the user has clicked or tabbed into it. */
const OTHER_KEYS: Record<string, Way> = { ArrowRight: "next", " ": "next", ArrowLeft: "prev" };

type Way = "next" | "prev";

export function followSlides(embed: Embed) {
  /** The deck's origin, once it is known. */
  let deck = embed.options.slides ? embed.options.parent : null;
  let regainsUntil = 0;
  let isEntered = true;
  const isGuided = embed.options.performs && !embed.options.slides && !embed.options.story;
  const ask = (method: string, ...args: unknown[]) => deck && parent.postMessage(JSON.stringify({ method, args }), deck);
  const leave = () => {
    regainsUntil = 0;
    parent.focus();
  };

  addEventListener("message", ({ source, origin, data }) => {
    if (source !== parent || parent === window || origin !== (embed.options.parent ?? origin)) return;
    if (data !== "slide:start" && data !== "slide:stop") return;
    deck = /^https?:/.test(origin) ? origin : "*";
    if (data === "slide:stop") {
      if (embed.app?.run.playing) embed.app.time.pause();
      regainsUntil = 0;
      if (document.hasFocus()) parent.focus();
    } else if (isGuided && parent === top) {
      // A deck that is itself in a frame, such as the preview of the speaker view, must not draw the keyboard to itself.
      isEntered = false;
      regainsUntil = performance.now() + REGAIN_MS;
      takeKeyboard();
      // The poster shows the error.
      void embed.load().catch(() => {});
    }
  });
  // A deck that opens at this slide has sent `slide:start` before the frame could listen, so ask it to repeat that.
  // `embed.html` must not: it sends nothing to a page that has not spoken first.
  if (IS_ONE_FILE && isGuided && !embed.options.parent && parent !== window)
    setTimeout(async () => {
      if ((await embed.visible()) && !deck) parent.postMessage(JSON.stringify({ method: "startEmbeddedContent" }), "*");
    });
  addEventListener("pointerdown", () => (isEntered = true));
  addEventListener("blur", () => performance.now() < regainsUntil && setTimeout(takeKeyboard));

  const press = async (way: Way) => {
    const app = isGuided ? await embed.load().catch(() => null) : null;
    const presenter = app?.lab && !app.run.failure && (app.presenter.hasSteps || app.walk.isOpen) ? app.presenter : null;
    if (way === "next" ? presenter?.forward() : presenter?.back()) return;
    ask(way);
    // On the first or last slide the lesson stays, and so must the keyboard. Otherwise `slide:stop` returns it.
    if (!presenter) leave();
  };
  const onKey = (event: KeyboardEvent) => {
    if (!deck || event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]")) return;
    isEntered ||= event.key === "Tab";
    const isForDeck = isGuided && !isEntered && !event.shiftKey && !/^F\d+$/.test(event.key);
    const way = PAGE_KEYS[event.key] ?? (isForDeck ? OTHER_KEYS[event.key] : undefined);
    if (!way && !isForDeck) return;
    event.preventDefault();
    event.stopPropagation();
    if (way) return void (event.repeat || press(way));
    // Such as B for a black screen. The overview needs the arrow keys.
    ask("triggerKey", event.keyCode);
    if (["Escape", "o"].includes(event.key)) leave();
  };
  addEventListener("keydown", onKey, { capture: true });
}

/** Focuses the body, because some browsers ignore `window.focus()` in a frame. */
function takeKeyboard() {
  document.body.tabIndex = -1;
  window.focus();
  document.body.focus({ preventScroll: true });
}
