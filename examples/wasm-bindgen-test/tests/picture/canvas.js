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
