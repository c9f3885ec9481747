/** The links that open a slide's moment in the lab. */

import { formatLook } from "../../app/address/address.ts";
import { textOf } from "../../app/address/link.ts";
import type { Look } from "../../app/run/look.ts";
import { pageUrl } from "../../base/download/files.ts";
import { language, t } from "../../base/language.ts";
import type { Slide } from "../../netsplit.js";
import type { Link, Page } from "./layout.ts";

/** PowerPoint reports a file as damaged if one of its links has more than about 2,080 characters. */
const PPTX_LINK_MAX = 2_000;

/** The absolute URL in this copy of the lab. Null if the run is too large for a link. */
export async function urlOf(slide: Slide, look: Look): Promise<string | null> {
  if (!slide.link) return null;
  const query = formatLook(`lang=${language()}`, {
    view: slide.view,
    model: slide.view === look.view ? look.model : null,
    answers: look.hidesAnswers ? "0" : null,
  });
  return pageUrl("").href + query + (await textOf(slide.link));
}

/** Null for a file's URL, which would hand out the names of the author's folders and open nothing for others. */
export function linkTo(url: string): Link | null {
  return /^https?:/.test(url) ? { url, text: t("Open this moment in the lab") } : null;
}

export const hasLongLink = ({ link }: Page): boolean => link !== null && link.url.length > PPTX_LINK_MAX;
