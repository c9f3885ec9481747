/** Loads the parts of the page that only a run with a program needs. */

import { loadStyles } from "../app/files.ts";
import { notLoaded } from "../app/on-demand.ts";
import { tracked } from "../app/settled.ts";
import { t } from "../ui/language.ts";

/** Returns null after reporting a failure in `place`. */
async function withStyles<Module>(module: Promise<Module>, place: Element): Promise<Module | null> {
  try {
    return (await tracked(Promise.all([module, loadStyles("styles/code.css")])))[0];
  } catch {
    place.replaceChildren(notLoaded());
    return null;
  }
}

/** Defines `<netsplit-code>`, of which `tab` is one. */
export function loadCodeTab(tab: Element) {
  if (tab.matches(":defined")) return;
  tab.append(t("Loading the editor…"));
  void withStyles(import("./tab.ts"), tab);
}

export const loadExerciseStory = (place: Element) => withStyles(import("./exercise-story.ts"), place);
