// Packs the site's files into one, and reads them from it. The wasm modules and `netsplit.html` repeat the lab's code, which the
// tarball's gzip cannot see, but Brotli with a large window can. This module is published as it is.
//
// The pack holds one line of JSON with each part's path and length, followed by the parts.

import { brotliCompressSync, brotliDecompressSync, constants, gunzipSync, gzipSync } from "node:zlib";

/** @typedef {Map<string, Buffer>} Files by path */

const ONE_FILE = "netsplit.html";
/** The content of one of its data blocks, which is gzip in base64. The pack has each inflated, as a part of its own. */
const BLOCK = /(?<=<script type="application\/gzip" data-pack="[^"]+">)[^<]*/g;
const WINDOW_BITS = 27;
/** Lower ones miss most of what the modules share, and higher ones take minutes. */
const QUALITY = 9;

/** @param {Files} files */
export function pack(files) {
  const parts = new Map(files);
  const html = String(files.get(ONE_FILE)).replace(BLOCK, (base64) => {
    const path = `${ONE_FILE}/${parts.size}`;
    parts.set(path, gunzipSync(Buffer.from(base64, "base64")));
    return path;
  });
  parts.set(ONE_FILE, Buffer.from(html));
  const index = JSON.stringify([...parts].map(([path, { length }]) => [path, length]));
  const params = {
    [constants.BROTLI_PARAM_LARGE_WINDOW]: 1,
    [constants.BROTLI_PARAM_LGWIN]: WINDOW_BITS,
    [constants.BROTLI_PARAM_QUALITY]: QUALITY,
  };
  return brotliCompressSync(Buffer.concat([Buffer.from(`${index}\n`), ...parts.values()]), { params });
}

export class PackedSite {
  /** @type {Files} */
  #parts = new Map();
  /** @type {Buffer | undefined} */
  #oneFile;

  /** @param {Buffer} packed */
  constructor(packed) {
    const params = { [constants.BROTLI_DECODER_PARAM_LARGE_WINDOW]: 1 };
    const all = brotliDecompressSync(packed, { params, chunkSize: 1 << WINDOW_BITS });
    let start = all.indexOf("\n") + 1;
    for (const [path, length] of JSON.parse(String(all.subarray(0, start)))) {
      this.#parts.set(path, all.subarray(start, start + length));
      start += length;
    }
  }

  /**
   * A file of the site; undefined if the pack lacks it.
   * @param {string} path
   */
  read(path) {
    if (path !== ONE_FILE) return this.#parts.get(path);
    const block = (/** @type {string} */ part) => gzipSync(this.#parts.get(part)).toString("base64");
    this.#oneFile ??= Buffer.from(String(this.#parts.get(path)).replace(BLOCK, block));
    return this.#oneFile;
  }
}
