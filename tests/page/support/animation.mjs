/** Share > Save as animation in either language, and a GIF as a decoder other than our encoder reads it. */
import { readFileSync } from "node:fs";
import { GifReader } from "omggif";

export async function openAnimation(page) {
  await page.locator("[data-key=share]").first().click();
  await page.getByRole("button", { name: /^(Save as animation|Als Animation speichern)$/ }).click();
  await page.locator("div.animation").waitFor();
}

/** Saves the GIF, and returns its name and its decoded content. */
export async function savedGif(page) {
  const download = page.waitForEvent("download", { timeout: 120_000 });
  await page.getByRole("button", { name: "(GIF)" }).click();
  const saved = await download;
  return { name: saved.suggestedFilename(), ...decoded(readFileSync(await saved.path())) };
}

/** `first` and `last` are the pixels on screen, with four bytes each. @param {Uint8Array} bytes */
export function decoded(bytes) {
  const reader = new GifReader(bytes);
  const { width, height } = reader;
  const last = new Uint8Array(4 * width * height);
  const delays_ms = [];
  let first;
  for (let frame = 0; frame < reader.numFrames(); frame++) {
    reader.decodeAndBlitFrameRGBA(frame, last);
    first ??= last.slice();
    delays_ms.push(10 * reader.frameInfo(frame).delay);
  }
  return { width, height, first, last, delays_ms, loops: reader.loopCount() === 0, bytes: bytes.length };
}

/** The number of pixels with exactly this color. @param {Uint8Array} pixels @param {string} color such as `#A3152C` */
export function countOf(pixels, color) {
  const wanted = Number.parseInt(`${color.slice(1)}ff`, 16);
  const view = new DataView(pixels.buffer);
  let count = 0;
  for (let at = 0; at < pixels.length; at += 4) if (view.getUint32(at) === wanted) count += 1;
  return count;
}
