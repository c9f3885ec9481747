/** The icon of a verdict. Always used with a label or an accessible name. */

import { s } from "../base/dom.ts";

/** A verdict by shape: a ring with a tick, a filled octagon with "!", a dotted ring with "?". */
export function verdictIcon(status: "holds" | "violated" | "unknown") {
  const frame = { class: `icon verdict ${status}`, viewBox: "0 0 16 16", "aria-hidden": "true" };
  if (status === "violated") {
    return s("svg", frame, s("path", { class: "fill", d: "M5 1h6l4 4v6l-4 4H5l-4-4V5Z" }), sign("!"));
  }
  const ring = s("circle", { cx: 8, cy: 8, r: 6.5, ...(status === "unknown" ? { "stroke-dasharray": "1.5 2" } : {}) });
  return s("svg", frame, ring, status === "holds" ? s("path", { d: "M4.8 8.2 7 10.4 11.2 5.9" }) : sign("?"));
}

const sign = (text: string) => s("text", { x: 8, y: 11.6, "text-anchor": "middle" }, text);
