// Measures and paints an animation's frames without a browser. The package does not install the rasterizer, which few users need.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { FONT_FAMILY, textOf } from "../../www/share/animation/frame.ts";
import { CHARACTERS } from "./characters.js";

const RASTERIZER = "@resvg/resvg-wasm";
/** `writeFonts` in scripts/npm/module.mjs writes them beside the command. */
const FONT_FILES = ["fonts/regular.ttf", "fonts/bold.ttf"];

export class Painter {
  /** The characters that were painted as boxes, because the typeface lacks them. @type {Set<string>} */
  missing = new Set();
  #Resvg;
  #options;

  /** Rejects with advice if the rasterizer is not installed. */
  static async load() {
    const require = requireWithRasterizer();
    const { initWasm, Resvg } = require(RASTERIZER);
    await initWasm(readFileSync(require.resolve(`${RASTERIZER}/index_bg.wasm`)));
    return new Painter(Resvg);
  }

  constructor(Resvg) {
    const fontBuffers = FONT_FILES.map((path) => readFileSync(new URL(path, import.meta.url)));
    this.#Resvg = Resvg;
    // All text has the page's typeface, so every machine writes the same file.
    this.#options = { font: { fontBuffers, defaultFontFamily: "Inter", sansSerifFamily: "Inter", monospaceFamily: "Inter" } };
  }

  /** @param {string} text @param {import("../../www/share/animation/frame.ts").Font} font */
  widthOf(text, font) {
    const line = textOf({ lines: [text], font }, 0, 0, "black");
    const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="1" height="1" font-family="${FONT_FAMILY}">${line}</svg>`;
    const tree = new this.#Resvg(svg, this.#options);
    const box = tree.getBBox();
    // The box ends with the last letter's ink, and the letter a little later.
    const width = box ? box.x + box.width + font.size / 16 : 0;
    box?.free();
    tree.free();
    return width;
  }

  /** @param {string} svg @returns {Uint8Array} */
  paint(svg) {
    for (const character of svg.match(/[^\s -~]/gu) ?? []) if (!CHARACTERS.includes(character)) this.missing.add(character);
    const tree = new this.#Resvg(withoutLayers(svg), this.#options);
    const image = tree.render();
    const { pixels } = image;
    image.free();
    tree.free();
    return pixels;
  }
}

/**
 * The rasterizer paints each shape with an `opacity` on a layer of its own, which takes up to half of a frame's time. A shape
 * with only a fill or only a stroke looks the same if that paint is translucent instead.
 * @param {string} svg
 */
function withoutLayers(svg) {
  return svg.replace(/<(?!g )[^<>]* opacity="[^<>]*>/g, (tag) => {
    if (!tag.includes(' stroke="')) return tag.replace(' opacity="', ' fill-opacity="');
    return tag.includes(' fill="none"') ? tag.replace(' opacity="', ' stroke-opacity="') : tag;
  });
}

/** The rasterizer may be installed beside this package, or in the user's project. */
function requireWithRasterizer() {
  for (const place of [import.meta.url, join(process.cwd(), "package.json")]) {
    const require = createRequire(place);
    try {
      require.resolve(RASTERIZER);
      return require;
    } catch {
      // The next place may have it.
    }
  }
  throw new Error(`animation needs a package that paints the frames. Install it once:\n  npm install --save-dev ${RASTERIZER}@2`);
}
