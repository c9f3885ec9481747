/** Draws the cards' pictures in the browser. */

import { html, nothing } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";
import { ref } from "lit-html/directives/ref.js";
import type { Tools } from "../../app/wasm/instance.ts";
import type { Wasm } from "../../app/wasm/wasm.ts";
import { language } from "../../base/language.ts";

/** The URLs of the pictures drawn so far. */
const drawn: Map<string, string> = new Map();

/** An image that stays empty until it comes into view, because a list may have hundreds. It needs the full module. */
export function drawnPicture(wasm: Wasm, ...which: Parameters<Tools["scenarioPicture"]>) {
  const key = [...which, language()].join();
  const draw = (image: Element) => {
    const svg = !drawn.has(key) && wasm.tools?.isAlive && wasm.tools.scenarioPicture(...which);
    if (svg) drawn.set(key, URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" })));
    const url = drawn.get(key);
    if (url) image.setAttribute("src", url);
  };
  const image = html`<img class="card-picture" src=${drawn.get(key) ?? nothing} alt="" width="480" height="300" ${ref(whenInView(draw))} />`;
  return keyed(key, image);
}

/** A `ref` callback that calls `draw` in a task of its own, so that input is handled between two pictures. */
function whenInView(draw: (element: Element) => void) {
  let task = 0;
  const observer = new IntersectionObserver((entries) => {
    const entry = entries.at(-1);
    clearTimeout(task);
    if (entry?.isIntersecting) task = setTimeout(() => draw(entry.target));
  });
  return (element?: Element) => {
    clearTimeout(task);
    observer.disconnect();
    if (element) observer.observe(element);
  };
}
