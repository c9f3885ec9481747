/** A canvas that lists the texts whose painting has changed its pixels. */
export function watchedCanvas() {
  const canvas = Object.assign(document.createElement("canvas"), { width: 1000, height: 600, visibleTexts: [] });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  const fillText = context.fillText.bind(context);
  context.fillText = (text, x, y) => {
    const pixels = () => context.getImageData(x - 20, y - 12, 40, 12).data.join();
    const before = pixels();
    fillText(text, x, y);
    if (pixels() !== before) canvas.visibleTexts.push(text);
  };
  return canvas;
}

/** @param {HTMLCanvasElement & { visibleTexts: string[] }} canvas */
export function visibleTexts(canvas) {
  return canvas.visibleTexts;
}

/**
 * The number of nearly black pixels in a square.
 * @param {HTMLCanvasElement} canvas
 * @param {number} left
 * @param {number} top
 * @param {number} side
 */
export function blackPixels(canvas, left, top, side) {
  const { data } = canvas.getContext("2d").getImageData(left, top, side, side);
  let count = 0;
  for (let at = 0; at < data.length; at += 4) {
    const [red, green, blue, alpha] = data.subarray(at, at + 4);
    if (alpha === 255 && Math.max(red, green, blue) < 60) count++;
  }
  return count;
}
