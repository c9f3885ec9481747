/** Measures and paints an animation's frames in the browser. */

import type { Font, Size } from "./frame.ts";

export class FrameCanvas {
  // Every frame is read back, so drawing it on a GPU would only add a copy.
  readonly #context = new OffscreenCanvas(1, 1).getContext("2d", {
    willReadFrequently: true,
  }) as OffscreenCanvasRenderingContext2D;

  /** @param family the fonts that the frames name */
  constructor(private readonly family: string) {}

  widthOf(text: string, { size, isBold }: Font): number {
    this.#context.font = `${isBold ? 700 : 400} ${size}px ${this.family}`;
    return this.#context.measureText(text).width;
  }

  async paint(svg: string, { width, height }: Size): Promise<Uint8ClampedArray> {
    const image = new Image();
    // A blob's address would taint the canvas in a page without an origin. `decode` would wait while the tab is hidden.
    await new Promise((done, fail) => {
      image.addEventListener("load", done);
      image.addEventListener("error", fail);
      image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
    });
    const { canvas } = this.#context;
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    this.#context.drawImage(image, 0, 0);
    return this.#context.getImageData(0, 0, width, height).data;
  }
}

/** Lets the page paint and handle input. Unlike a timer, a message is not held back in a hidden tab. */
export function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((done) => {
    port1.onmessage = () => done(port1.close());
    port2.postMessage(null);
  });
}
