/** The Markdown that shows an animation, and links it to its run. */

import { textOf } from "../../app/address/link.ts";
import type { Animation } from "./make.ts";
import type { Script } from "./script.ts";

/** The query and the hash that open the animation's run in a lab. Null if the run is too large for a link. */
export async function addressOf({ hash, view }: Script, { link }: Animation, lang: string): Promise<string | null> {
  const run = hash ?? (link && (await textOf(link)));
  return run && `?${new URLSearchParams({ lang, ...(view && { view }) })}${run}`;
}

/**
 * @param path the GIF's path, with slashes
 * @param url null for a picture without a link
 */
export function markdownOf(description: string, path: string, url: string | null): string {
  const image = `![${escaped(description)}](${withoutBrackets(path.split("/").map(encodeURIComponent).join("/"))})`;
  return url ? `[${image}](${withoutBrackets(url)})` : image;
}

const withoutBrackets = (url: string) => url.replaceAll("(", "%28").replaceAll(")", "%29");

/** One line without markup. Dialects differ in what a backslash escapes, and all read numbered characters. */
const escaped = (text: string) =>
  text.replace(/[\s\p{Cc}]+/gu, " ").replace(/[\\`*_[\]&<>|~${}]/g, (character) => `&#${character.charCodeAt(0)};`);
