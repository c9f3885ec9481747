/** The pictures of scenarios, as the build draws them: in both themes and in every language. */

import { imageUrl } from "../app/files.ts";
import { language } from "../ui/language.ts";

/**
 * The URL of a scenario's picture.
 * @param theme `light` or `dark`
 */
export function pictureOf(
  id: string,
  theme: string,
  moment: "telling" | "teaser" | "opening" = "telling",
): string | Promise<string> {
  const words = `${moment === "telling" ? "" : `${moment}.`}${language() === "en" ? "" : `${language()}.`}`;
  return imageUrl(`data/pictures/${id.replaceAll("/", "-")}.${words}${theme}.svg`);
}
