/** Decides whether the embeds of a page load the one module of the main systems, which is smaller than two modules of single systems. */

import { isLessonOf } from "./lesson-head.ts";
import { isLessonFile } from "./options.ts";

/** From `scripts/site/classic-script.mjs`: the systems of that module. */
declare const MAIN_SYSTEMS: string[];

/**
 * Asks for that module in an embed's address, if it serves the page best. It is the only small one that reads lesson files.
 * @param lesson the text of the embed's lesson file, if it has one
 */
export function chooseModule(url: URL, lesson?: string) {
  if (lesson === undefined ? isShared() : isLessonOf(MAIN_SYSTEMS, lesson)) url.searchParams.set("cores", "1");
}

function isShared() {
  const places = document.querySelectorAll("netsplit-figure[src], .netsplit-embed[data-src]");
  const sources = Array.from(places, (place) => (place.getAttribute("src") ?? place.getAttribute("data-src") ?? "").trim());
  const systems = sources.map((source) => source.replace(/^.*#/, "").split("/")[0]);
  return sources.some(isLessonFile) || MAIN_SYSTEMS.filter((system) => systems.includes(system)).length > 1;
}
