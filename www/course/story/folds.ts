/** The parts that the endings of lessons and challenges share. */

import { h } from "../../base/dom.ts";

type Content = Parameters<typeof h>[2][];

/** A section that opens on a click. */
export function fold(key: string, label: string, ...content: Content) {
  return h("details", { class: "fold" }, h("summary", { key }, label), h("div", null, ...content));
}

/** The next action, pinned to the bottom of the story. */
export const foot = (...content: Content) => h("div", { class: "story-foot" }, ...content);
