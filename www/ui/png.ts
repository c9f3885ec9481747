/** Turns a still into a PNG, for programs that take no SVG. */

import type { Still } from "../netsplit.js";

export async function pngOf({ svg, width, height }: Still, pixelsWide: number): Promise<Blob> {
  const image = new Image();
  // A blob's address would taint the canvas in a page without an origin, such as a sandboxed frame.
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = new OffscreenCanvas(Math.round(pixelsWide), Math.round((pixelsWide * height) / width));
  // The pixels are read once, so drawing them on a GPU would only add a copy.
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (!context) throw new Error("the browser gave no canvas");
  // After rounding, the picture's own background may miss a row of pixels.
  context.fillStyle = "white";
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob({ type: "image/png" });
}
