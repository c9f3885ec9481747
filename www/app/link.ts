/**
 * Links as text: `#v1.` and base64url(deflate-raw(packed)), where the packed form is what `lab.link()` gives.
 *
 * The compressed bytes begin with a stored block that holds the head of the packed form (version, and length of the text in
 * three bytes): it can be read without inflating, so that even a link that was cut off tells how long it was; and which
 * scenario it is of, if that came through. Nothing here throws: what is wrong with a text is a value, with the character
 * where it is wrong.
 */

import { t } from "../ui/language.ts";
import { count } from "../ui/words.ts";

type Wrong = { code: string; place: string; message: string; hint: string };

type Unpacked = {
  /** Its id. */
  scenario: string | null;
} & ({ ok: true; value: Uint8Array<ArrayBuffer> } | { ok: false; error: Wrong });

export const PREFIX = "#v1.";
/** Longest packed form that is unfolded, bytes: as much as the lab reads (`tests/links/`). */
const PACKED_MAX = 1 << 18;
const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const HEAD = 4;
/** A stored block of `HEAD` bytes that is not the last. */
const STORED = [0, HEAD, 0, 0xff - HEAD, 0xff];
/** Longest stored block, bytes: `...block` stays far below what a call takes. */
const BLOCK_MAX = 1 << 14;
/** In so many bytes stands the scenario's id, if there is one. */
const BEGINNING = 64;
/** In so many compressed bytes that beginning stands. */
const LOOKED_AT = 1024;
/** They have so many letters. */
const BEGINNING_LETTERS = Math.ceil((LOOKED_AT * 4) / 3);
/** So much goes into a stream at a time, bytes: it may unfold to a thousand times as much before anybody can look. */
const PIECE = 1024;

/** The text of a link, with its `#`. */
export async function textOf(packed: Uint8Array): Promise<string> {
  return textWith(packed, await through(packed.subarray(HEAD), new CompressionStream("deflate-raw"), Infinity));
}

/** The same at once, for a page that is being left: longer, for nothing of it is compressed. */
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

/** @param packed whose head stands before what is compressed of it */
function textWith(packed: Uint8Array, content: Uint8Array) {
  const size = STORED.length + HEAD + content.length;
  const length = PREFIX.length + Math.ceil((size * 4) / 3);
  const bytes = new Uint8Array(size);
  bytes.set([...STORED, packed[0] ?? 0, length & 0xff, (length >> 8) & 0xff, (length >> 16) & 0xff]);
  bytes.set(content, STORED.length + HEAD);
  return PREFIX + toBase64(bytes);
}

/** @param hash the part of an address from its `#` on */
export async function packedOf(hash: string): Promise<Unpacked> {
  const [, version] = /^#v(\d+)\./.exec(hash) ?? [];
  if (version !== undefined && version !== "1") {
    const message = t("This link uses format version {version}, but this lab reads only version 1.", { version });
    return wrong("link-version", 3, message, null, t("Open it with the lab that made it, or with a newer one."));
  }
  if (version === undefined)
    return wrong("link-text", 1, t("This is not a link to a run."), null, t("A link begins with {start}", { start: PREFIX }));
  // Of a link with the wrong length nothing more is read, however long it is.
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
 * @param at a character, from 1
 * @param scenario its id, where it is known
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

/**
 * The scenario's id.
 * @param packed the form that the lab makes, or its beginning
 */
function scenarioOf(packed: ArrayLike<number>): string | null {
  const bytes = Array.from({ length: Math.min(packed.length, BEGINNING) }, (_, at) => packed[at] ?? 0);
  // It stands first in links of every version, before it a few bytes that are no letters.
  const [, id = null] = /^[^a-z]{1,3}([a-z]+\/[a-z0-9-]+)[^a-z0-9-]/.exec(String.fromCharCode(...bytes.slice(HEAD))) ?? [];
  return id;
}

/** @param bytes a link that is cut off or damaged */
async function scenarioIn(bytes: Uint8Array): Promise<string | null> {
  const { writable, readable } = new DecompressionStream("deflate-raw");
  const [writer, reader] = [writable.getWriter(), readable.getReader()];
  const found: number[] = [];
  const read = async () => {
    for (let part = await reader.read(); part.value; part = await reader.read()) found.push(...part.value);
  };
  void read().catch(() => {});
  try {
    // Byte by byte, and never to its end: what has come out of a stream is lost when it fails.
    for (let at = 0; at < Math.min(bytes.length, LOOKED_AT) && found.length < BEGINNING; at++)
      await writer.write(new Uint8Array(bytes.slice(at, at + 1)));
  } catch {
    // Here it is damaged.
  }
  void reader.cancel().catch(() => {});
  return scenarioOf(found);
}

class TooLong extends Error {}

/** @param most bytes that may come out */
async function through(bytes: Uint8Array, stream: CompressionStream | DecompressionStream, most: number) {
  const writer = stream.writable.getWriter();
  const write = async () => {
    for (let at = 0; at < bytes.length; at += PIECE) await writer.write(new Uint8Array(bytes.subarray(at, at + PIECE)));
    await writer.close();
  };
  // What fails on the way in is noticed where it comes out.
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

/** How long the text was when it was made; 0 if the bytes do not say so. */
function announced(bytes: Uint8Array): number {
  if (!STORED.every((byte, at) => bytes[at] === byte)) return 0;
  const [low = 0, middle = 0, high = 0] = bytes.subarray(STORED.length + 1, STORED.length + HEAD);
  return low | (middle << 8) | (high << 16);
}

function toBase64(bytes: Uint8Array) {
  let text = "";
  for (let at = 0; at < bytes.length; at += 3) {
    const [a = 0, b = 0, c = 0] = bytes.subarray(at, at + 3);
    const bits = (a << 16) | (b << 8) | c;
    const letters = Math.min(3, bytes.length - at) + 1;
    for (let n = 0; n < letters; n++) text += LETTERS[(bits >> (18 - 6 * n)) & 63];
  }
  return text;
}

/** The bytes, or the position of the character that means none. */
function fromBase64(hash: string): Uint8Array | number {
  const values = new Map([...LETTERS].map((letter, value) => [letter, value]));
  const bytes = new Uint8Array(Math.floor(((hash.length - PREFIX.length) * 3) / 4));
  let [bits, held, length] = [0, 0, 0];
  for (let at = PREFIX.length; at < hash.length; at++) {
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
