/** Unpacks files that are compressed with gzip. The readers name all other archives. */

import { t } from "../../base/language.ts";

const GZIP = [0x1f, 0x8b, 0x08];
/** Maximum unpacked size in bytes, which is that of a trace. */
const SIZE_MAX = 1 << 30;
/** Bytes that are collected before they go into a blob, which the browser may keep on disk. */
const PART = 1 << 24;

/** The file itself, its content if it is gzip, or an error message. */
export async function unpack(file: File): Promise<File | string> {
  const start = new Uint8Array(await file.slice(0, GZIP.length).arrayBuffer());
  if (GZIP.some((byte, at) => start[at] !== byte)) return file;
  const reader = file.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
  const parts: Blob[] = [];
  let chunks: BlobPart[] = [];
  let size = 0;
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      chunks.push(next.value);
      size += next.value.length;
      if (size > SIZE_MAX) {
        await reader.cancel();
        return t("The file is too large. The limit is 1 GB.");
      }
      if (size > (parts.length + 1) * PART) {
        parts.push(new Blob(chunks));
        chunks = [];
      }
    }
  } catch {
    return t("{file} is compressed with gzip, but it is cut off, damaged or made of several parts. Unpack it with gunzip.", {
      file: file.name,
    });
  }
  return new File([...parts, ...chunks], file.name.replace(/\.gz$/i, ""));
}
