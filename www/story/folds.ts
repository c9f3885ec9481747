/** The parts that the endings of lessons and challenges share. */

import { h } from "../ui/dom.ts";

type Content = Parameters<typeof h>[2][];

/** A section that opens on a click. It stays open when it is drawn again. */
export function fold(key: string, label: string, ...content: Content) {
  const open = document.querySelector(`.fold[open] > [data-key="${key}"]`) !== null;
  return h("details", { class: "fold", open }, h("summary", { key }, label), h("div", null, ...content));
}

/** The next action, pinned to the bottom of the story. */
export const foot = (...content: Content) => h("div", { class: "story-foot" }, ...content);
