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
  try {
    const text = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
    // UTF-16 without its mark is valid UTF-8, in which every other character is a zero.
    return text.includes("\0") ? badBytesIn(bytes) : text;
  } catch {
    return badBytesIn(bytes);
  }
}

function badBytesIn(bytes: Uint8Array): BadBytes {
  const text = preview(bytes);
  const lines = text.slice(0, text.search(/[\0\ufffd]/)).split(/\r\n?|\n/);
  const place = { line: lines.length, column: [...(lines.at(-1) ?? "")].length + 1 };
  if (encodingOf(bytes) !== "utf-8") return { ...place, encoding: "UTF-16", likely: "UTF-8" };
  return { ...place, encoding: "UTF-8", likely: bytes.includes(0) ? "UTF-16" : "Windows-1252" };
}

export const textIn = async (file: Blob) => decode(new Uint8Array(await file.arrayBuffer()));
