/** The choice to put the algorithm beside a picture or a slide. */

import type { Parts } from "../../app/app.ts";
import { language } from "../../base/language.ts";
import type { Lab } from "../../netsplit.js";
import { check } from "../../ui/fields.ts";
import { fetchTexts } from "../../views/algorithm/files.ts";

type App = Parts<"wasm" | "run" | "look">;

/** A small module lacks the algorithm's texts until they are needed. */
export async function loadAlgorithm(app: App, lab: Lab) {
  if (!lab.hasAlgorithm() || lab.algorithm()) return;
  const lang = language();
  const file = await fetchTexts(app.run.system?.id ?? "");
  if (file && app.lab === lab) app.wasm.learnAlgorithm(lab, lang, file.texts);
}

/** A checkbox that starts checked while the panel shows the algorithm. A run without an algorithm gets no label. */
export function algorithmChoice({ lab, look }: App, text: string) {
  const { input, label } = check("algorithm", text);
  input.checked = look.tab === "algorithm";
  return { label: lab?.algorithm() ? label : null, isChecked: () => input.checked };
}
