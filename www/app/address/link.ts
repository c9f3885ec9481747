/**
 * Encodes links as `#v1.` plus base64url(deflate-raw(packed)), where `packed` comes from `lab.link()`.
 *
 * The stream starts with an uncompressed block holding the header: the version and a three-byte text length. So even a truncated
 * link reveals its original length, and its scenario if that part survived.
 *
 * Nothing here throws. Errors are returned with the character position.
 */

import { t } from "../../base/language.ts";
import { count } from "../../base/words.ts";

type Wrong = { code: string; place: string; message: string; hint: string };

type Unpacked = {
  /** The scenario id. */
  scenario: string | null;
} & ({ ok: true; value: Uint8Array<ArrayBuffer> } | { ok: false; error: Wrong });

export const PREFIX = "#v1.";
/** Maximum decompressed size in bytes. Matches the lab's limit (`tests/tools/links/`). */
export const PACKED_MAX = 1 << 18;
const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const HEAD = 4;
/** A stored block of `HEAD` bytes that is not the last. */
const STORED = [0, HEAD, 0, 0xff - HEAD, 0xff];
/** Maximum stored block size in bytes. Keeps `...block` well below the argument limit. */
const BLOCK_MAX = 1 << 14;
/** The scenario id, if any, is within this many leading bytes. */
const BEGINNING = 64;
/** Compressed bytes needed to decode `BEGINNING`. */
const LOOKED_AT = 1024;
/** `LOOKED_AT` in base64 characters. */
const BEGINNING_LETTERS = Math.ceil((LOOKED_AT * 4) / 3);
/** Input chunk size in bytes. A chunk can inflate a thousandfold before the size check runs. */
const PIECE = 1024;

/** The text of a link, with its `#`. */
export async function textOf(packed: Uint8Array): Promise<string> {
  return textWith(packed, await through(packed.subarray(HEAD), new CompressionStream("deflate-raw"), Infinity));
}

/** Synchronous, uncompressed `textOf`, for page unload. */
export function textNow(packed: Uint8Array) {
  const content = packed.subarray(HEAD);
  const blocks = Math.max(1, Math.ceil(content.length / BLOCK_MAX));
  const bytes = [];
  for (let n = 0; n < blocks; n++) {
    const block = content.subarray(n * BLOCK_MAX, (n + 1) * BLOCK_MAX);
    const [low, high] = [block.length & 0xff, block.length >> 8];
    bytes.push(n === blocks - 1 ? 1 : 0, low, high, low ^ 0xff, high ^ 0xff, ...block);
  }
  return textWith(packed, Uint8Array.from(bytes));
}

/** Encodes the header of `packed`, followed by the deflated `content`. */
function textWith(packed: Uint8Array, content: Uint8Array) {
  const size = STORED.length + HEAD + content.length;
  const length = PREFIX.length + Math.ceil((size * 4) / 3);
  const bytes = new Uint8Array(size);
  bytes.set([...STORED, packed[0] ?? 0, length & 0xff, (length >> 8) & 0xff, (length >> 16) & 0xff]);
  bytes.set(content, STORED.length + HEAD);
  return PREFIX + toBase64(bytes);
}

/** @param hash the URL fragment, including `#` */
export async function packedOf(hash: string): Promise<Unpacked> {
  const [, version] = /^#v(\d+)\./.exec(hash) ?? [];
  if (version !== undefined && version !== "1") {
    const message = t("This link uses format version {version}, but this lab reads only version 1.", { version });
    return wrong("link-version", 3, message, null, t("Open it with the lab that made it, or with a newer one."));
  }
  if (version === undefined)
    return wrong("link-text", 1, t("This is not a link to a run."), null, t("A link begins with {start}", { start: PREFIX }));
  // Check the declared length before decoding the rest.
  const beginning = fromBase64(hash.slice(0, PREFIX.length + BEGINNING_LETTERS));
  const whole = typeof beginning === "number" ? 0 : announced(beginning);
  if (typeof beginning !== "number" && whole > hash.length) {
    const message = t("This link ends after {n} of {all} characters.", { n: count(hash.length), all: count(whole) });
    return wrong("link-truncated", hash.length, message, await scenarioIn(beginning));
  }
  if (typeof beginning !== "number" && whole > 0 && whole < hash.length) {
    const more = count(hash.length - whole);
    const message = t("This link should have {n} characters but has {more} extra.", { n: count(whole), more });
    return wrong("link-damaged", whole, message, await scenarioIn(beginning));
  }
  const bytes = fromBase64(hash);
  if (typeof bytes === "number") {
    return wrong(
      "link-text",
      bytes + 1,
      t('Character {n} of this link, "{letter}", is not valid.', { n: count(bytes + 1), letter: hash[bytes] ?? "" }),
    );
  }
  try {
    const value = await through(bytes, new DecompressionStream("deflate-raw"), PACKED_MAX);
    return { ok: true, value, scenario: scenarioOf(value) };
  } catch (error) {
    if (error instanceof TooLong)
      return wrong("link-too-long", hash.length, t("This link expands to more than {n} kB.", { n: PACKED_MAX >> 10 }));
    return wrong(
      "link-damaged",
      hash.length,
      t("This link of {n} characters is damaged or cut off.", { n: count(hash.length) }),
      await scenarioIn(bytes),
    );
  }
}

/**
 * @param at 1-based character position
 * @param scenario the scenario id, if known
 */
function wrong(
  code: string,
  at: number,
  message: string,
  scenario: string | null = null,
  hint = scenario
    ? t("Ask for the link again, or open the scenario without the sender's actions.")
    : t("Ask for the link again."),
): Unpacked {
  return { ok: false, error: { code, place: `character ${at}`, message, hint }, scenario };
}

/** Extracts the scenario id from a packed link or a prefix of one. */
function scenarioOf(packed: ArrayLike<number>): string | null {
  const bytes = Array.from({ length: Math.min(packed.length, BEGINNING) }, (_, at) => packed[at] ?? 0);
  // In every link version the id comes first, after a few non-letter bytes.
  const [, id = null] = /^[^a-z]{1,3}([a-z]+\/[a-z0-9-]+)[^a-z0-9-]/.exec(String.fromCharCode(...bytes.slice(HEAD))) ?? [];
  return id;
}

/** Recovers the scenario id from a truncated or corrupt link. */
async function scenarioIn(bytes: Uint8Array): Promise<string | null> {
  const { writable, readable } = new DecompressionStream("deflate-raw");
  const [writer, reader] = [writable.getWriter(), readable.getReader()];
  const found: number[] = [];
  const read = async () => {
    for (let part = await reader.read(); part.value; part = await reader.read()) found.push(...part.value);
  };
  void read().catch(() => {});
  try {
    // Feed single bytes and never close the stream, because an error discards its buffered output.
    for (let at = 0; at < Math.min(bytes.length, LOOKED_AT) && found.length < BEGINNING; at++)
      await writer.write(new Uint8Array(bytes.slice(at, at + 1)));
  } catch {
    // Reached the corrupt part.
  }
  void reader.cancel().catch(() => {});
  return scenarioOf(found);
}

export class TooLong extends Error {}

/** @param most output limit in bytes */
export async function through(bytes: Uint8Array, stream: CompressionStream | DecompressionStream, most: number) {
  const writer = stream.writable.getWriter();
  const write = async () => {
    for (let at = 0; at < bytes.length; at += PIECE) await writer.write(new Uint8Array(bytes.subarray(at, at + PIECE)));
    await writer.close();
  };
  // Write errors also surface on the read side.
  const written = write().catch(() => {});
  const reader = stream.readable.getReader();
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    chunks.push(value);
    length += value.length;
    if (length > most) {
      await reader.cancel().catch(() => {});
      throw new TooLong();
    }
  }
  await written;
  const whole = new Uint8Array(length);
  let at = 0;
  for (const chunk of chunks) {
    whole.set(chunk, at);
    at += chunk.length;
  }
  return whole;
}

/** The text length declared in the header, or 0 if there is none. */
function announced(bytes: Uint8Array): number {
  if (!STORED.every((byte, at) => bytes[at] === byte)) return 0;
  const [low = 0, middle = 0, high = 0] = bytes.subarray(STORED.length + 1, STORED.length + HEAD);
  return low | (middle << 8) | (high << 16);
}

export function toBase64(bytes: Uint8Array) {
  let text = "";
  for (let at = 0; at < bytes.length; at += 3) {
    const [a = 0, b = 0, c = 0] = bytes.subarray(at, at + 3);
    const bits = (a << 16) | (b << 8) | c;
    const letters = Math.min(3, bytes.length - at) + 1;
    for (let n = 0; n < letters; n++) text += LETTERS[(bits >> (18 - 6 * n)) & 63];
  }
  return text;
}

/** Returns the bytes after the prefix, or the position of an invalid character. */
export function fromBase64(hash: string, prefix = PREFIX): Uint8Array | number {
  const values = new Map([...LETTERS].map((letter, value) => [letter, value]));
  const bytes = new Uint8Array(Math.floor(((hash.length - prefix.length) * 3) / 4));
  let [bits, held, length] = [0, 0, 0];
  for (let at = prefix.length; at < hash.length; at++) {
    const value = values.get(hash[at] ?? "");
    if (value === undefined) return at;
    bits = ((bits << 6) | value) & 0xfffff;
    held += 6;
    if (held < 8) continue;
    held -= 8;
    bytes[length++] = (bits >> held) & 0xff;
  }
  return bytes;
}
