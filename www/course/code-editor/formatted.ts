/** The markup in an exercise's texts: `code` between backticks, and links to lessons as `[text](#id)`. */

import { linkTo } from "../../app/address/address.ts";
import { h } from "../../base/dom.ts";
import { unbroken } from "../../base/words.ts";

const MARKUP = /(`[^`]*`|\[[^[\]]+\]\(#[\w/-]+\))/;

/** @param hasLinks false where the reader may not leave the scenario */
export const formatted = (text: string, hasLinks = false) =>
  text.split(MARKUP).map((part, n) => {
    if (n % 2 === 0) return unbroken(part);
    if (part.startsWith("`")) return h("code", null, part.slice(1, -1));
    const [label = "", id = ""] = part.slice(1, -1).split("](#");
    return hasLinks ? h("a", { href: linkTo(id) }, label) : label;
  });
