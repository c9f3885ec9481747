/** The open view as a picture that stands alone. */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import type { Result, Still, TraceDiagram } from "../../netsplit.js";

type App = Parts<"look">;

/** A still chooses its own size. */
const ANY_SIZE = { width: 1, height: 1, dpr: 1 };

/** Sets the name of a question's file apart from that of its key. */
export const examSuffix = (hidesAnswers: boolean): string => (hidesAnswers ? `-${t("Question").toLowerCase()}` : "");

export function stillOfRun({ look, lab }: App, algorithm: boolean): Result<Still> | undefined {
  const options = look.diagram?.().look ?? look.paintOptions(ANY_SIZE);
  return lab?.still(look.view, { ...options, algorithm });
}

export function stillOfTrace({ look }: App): Result<Still> | undefined {
  const diagram = look.diagram?.();
  if (!diagram?.source) return undefined;
  return (diagram.source as TraceDiagram).still(diagram.look);
}
