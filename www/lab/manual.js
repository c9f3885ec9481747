// @ts-check
/** Links to the manual, which the build publishes in `docs/` beside the page. */
import { h } from "./dom.js";

/** Opens in a new tab, so that the run stays open. @param {string} page file name without `.html` @param {string} text */
export const manualLink = (page, text) => h("a", { href: `docs/${page}.html`, hreflang: "en", target: "_blank", rel: "noopener" }, text);
