/** Draws the pictures as PNGs, loads the writer, and saves the PPTX. */

import { pageUrl } from "../../base/download/files.ts";
import { nameFromTitle, save } from "../../base/run-file.ts";
import { languageTag } from "../../base/words.ts";
import { pngOf } from "../../ui/png.ts";
import { examSuffix } from "../dialog/still.ts";
import type { Page, Picture } from "./layout.ts";
import { hasLongLink } from "./links.ts";

/** From `scripts/site/bundle.mjs`: the path of the bundle of `pptx.ts`. It is empty in `netsplit.html`, which has only one script. */
declare const PPTX_WRITER: string;

const TYPE = "application/vnd.openxmlformats-officedocument.presentationml.presentation";
/** A slide is 1,920 pixels wide. */
const PIXELS_PER_POINT = 2;

type SaveOptions = { hidesAnswers: boolean; signal: AbortSignal; onProgress: (part: number) => void };

/** Rejects if the writer cannot be loaded, or the signal aborts. */
export async function savePptx(title: string, pages: Page[], { hidesAnswers, signal, onProgress }: SaveOptions) {
  const { PptxWriter } = await loadWriter();
  const writer = new PptxWriter(title, languageTag());
  for (const [index, page] of pages.entries()) {
    signal.throwIfAborted();
    onProgress(index / pages.length);
    const png = page.picture && (await pngUrlOf(page.picture));
    writer.add(hasLongLink(page) ? { ...page, link: null } : page, png);
  }
  const file = await writer.finish();
  signal.throwIfAborted();
  save(`${nameFromTitle(title)}${examSuffix(hidesAnswers)}.pptx`, TYPE, file);
}

let failedImports = 0;

/** A browser remembers a failed import, so each retry has a new URL. */
async function loadWriter(): Promise<typeof import("./pptx.ts")> {
  const query = failedImports > 0 ? `?again=${failedImports}` : "";
  try {
    return await (PPTX_WRITER ? import(pageUrl(PPTX_WRITER).href + query) : import("./pptx.ts"));
  } catch (error) {
    failedImports += 1;
    throw error;
  }
}

async function pngUrlOf({ still, box }: Picture): Promise<string> {
  const reader = new FileReader();
  reader.readAsDataURL(await pngOf(still, Math.round(box.width * PIXELS_PER_POINT)));
  await new Promise((done) => reader.addEventListener("loadend", done));
  if (reader.error) throw reader.error;
  return String(reader.result);
}
