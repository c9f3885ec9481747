/** The pictures of scenarios, as the build draws them: in both themes and in every language. */

import { IS_ONE_FILE, imageUrl } from "../app/files.ts";
import { isPublished } from "../app/published.ts";
import { language } from "../ui/language.ts";

/** Whether the build has drawn the pictures. `make run` skips that step. */
export const hasPictureFiles = () => IS_ONE_FILE || isPublished();

/** The URL of a scenario's picture file. */
export function pictureOf(id: string, theme: string, kind: "teaser" | "opening"): string | Promise<string> {
  const lang = language() === "en" ? "" : `${language()}.`;
  return imageUrl(`data/pictures/${id.replaceAll("/", "-")}.${kind}.${lang}${theme}.svg`);
}
