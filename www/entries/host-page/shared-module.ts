/** Decides whether the embeds of a page share a module of several systems, which is smaller than a few modules of single ones. */

import { isLessonOf } from "./lesson-head.ts";
import { isLessonFile } from "./options.ts";
import { settingsIn } from "./source-settings.ts";

/** From `scripts/site/classic-script.mjs`: the systems of each shared module. */
declare const SHARED: { main: string[]; eight: string[] };

/** Whether a lesson file has needed the module of eight systems, which then serves all later embeds too. */
let lessonNeedsEight = false;

/**
 * Asks for a shared module in an embed's address, if one serves the page best. No other small module reads lesson files.
 * @param lesson the text of the embed's lesson file, if it has one
 */
export function chooseModule(url: URL, lesson?: string) {
  const places = document.querySelectorAll("netsplit-figure[src], .netsplit-embed[data-src]");
  const sources = Array.from(
    places,
    (place) => settingsIn(place.getAttribute("src") ?? place.getAttribute("data-src") ?? "").run,
  );
  const systems = sources.map((source) => source.replace(/^.*#/, "").split("/")[0]);
  const ofMain = SHARED.main.filter((system) => systems.includes(system)).length;
  const ofEight = SHARED.eight.filter((system) => systems.includes(system)).length;

  if (lesson !== undefined && !isLessonOf(SHARED.eight, lesson)) return;
  if (lesson !== undefined && !isLessonOf(SHARED.main, lesson)) lessonNeedsEight = true;
  if (lessonNeedsEight || (ofEight > 2 && ofEight > ofMain)) url.searchParams.set("cores", "8");
  else if (lesson !== undefined || ofMain > 1 || sources.some(isLessonFile)) url.searchParams.set("cores", "1");
}
