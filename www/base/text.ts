/** Turns a file's bytes into text: UTF-8, or UTF-16 with a byte order mark. The package's commands use it too. */

/** Where a file stops being text. */
export interface BadBytes {
  line: number;
  column: number;
  /** The encoding in which the file was read. */
  encoding: string;
  /** The encoding that it probably has at that place. */
  likely: string;
}

function encodingOf([first, second]: Uint8Array) {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  return first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
}

/** Replaces bad bytes, so the result serves only to recognize a file, or to find a place in it. */
export const preview = (bytes: Uint8Array) => new TextDecoder(encodingOf(bytes)).decode(bytes);

export function decode(bytes: Uint8Array): string | BadBytes {
  const encoding = encodingOf(bytes);
  if (encoding !== "utf-8") return decodeUtf16(bytes, encoding);
  // UTF-16 without its mark is valid UTF-8, in which every other character is a zero.
  const hasZero = bytes.includes(0);
  const text = strictly(bytes, encoding);
  if (text !== undefined && !hasZero) return text;
  const replaced = preview(bytes);
  const place = placeOf(replaced, replaced.search(/[\0\ufffd]/));
  return { ...place, encoding: "UTF-8", likely: hasZero ? "UTF-16" : "Windows-1252" };
}

function strictly(bytes: Uint8Array, encoding: string) {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

function placeOf(text: string, index: number) {
  const lines = text.slice(0, index).split(/\r\n?|\n/);
  return { line: lines.length, column: [...(lines.at(-1) ?? "")].length + 1 };
}

/** Appended text in another encoding reads as a stretch without any character of Latin-1, so each such stretch is examined. */
function decodeUtf16(bytes: Uint8Array, encoding: string): string | BadBytes {
  const text = preview(bytes);
  for (const { 0: wide, index } of text.matchAll(/\0|[\u0100-\uffff]+/g)) {
    // The text has lost the two bytes of the mark.
    const own = bytes.subarray(2 + 2 * index, 2 + 2 * (index + wide.length));
    const isInvalid = wide === "\0" || (wide.includes("\ufffd") && strictly(own, encoding) === undefined);
    if (isInvalid || isAppended(wide, own)) {
      return { ...placeOf(text, index), encoding: encoding.toUpperCase(), likely: likelyInUtf16(own, encoding) };
    }
  }
  return text;
}

function likelyInUtf16(bytes: Uint8Array, encoding: string) {
  const isSwapped = bytes.subarray(0, 2).includes(0) || encodingOf(bytes) !== "utf-8";
  if (isSwapped) return encoding === "utf-16be" ? "UTF-16LE" : "UTF-16BE";
  return strictly(bytes, "utf-8") === undefined ? "Windows-1252" : "UTF-8";
}

const APPENDED_MIN = 8;
const WORD_BORDER = /[ "=][ "=\0a-z\d]|[\0a-z\d][ "=]/i;

/** The rule of `is_appended` in `src/app/import/text.rs`, which explains it. */
function isAppended(wide: string, bytes: Uint8Array) {
  if (wide.includes("\ufffe") || wide.includes("\u0a00")) return true;
  if (wide.length < APPENDED_MIN) return false;
  const isLines = bytes.at(-1) === 0x0a && strictly(bytes, "utf-8") !== undefined;
  let asciiUnits = 0;
  let borders = 0;
  for (let index = 0; index < wide.length; index++) {
    const unit = wide.charCodeAt(index);
    if (unit & 0x8080) {
      asciiUnits = 0;
      borders = 0;
      continue;
    }
    asciiUnits++;
    if (wide[index] !== wide[index - 1] && WORD_BORDER.test(String.fromCharCode(unit >> 8, unit & 0xff))) borders++;
    if ((isLines && borders >= 1) || (asciiUnits >= APPENDED_MIN && borders >= 3)) return true;
  }
  return false;
}

export const textIn = async (file: Blob) => decode(new Uint8Array(await file.arrayBuffer()));
