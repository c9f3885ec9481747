/** The part of the package that `gif.ts` uses. It has no types of its own. */

declare module "gifenc" {
  type FrameOptions = { palette?: number[][]; delay: number; dispose: number; transparent?: boolean; transparentIndex?: number };

  export function GIFEncoder(): {
    writeFrame(indexes: Uint8Array, width: number, height: number, options: FrameOptions): void;
    finish(): void;
    bytesView(): Uint8Array;
    bytes(): Uint8Array<ArrayBuffer>;
  };

  export function nearestColorIndex(palette: number[][], color: number[]): number;
}
