/** Encodes a lecturer's track as `#track1.` plus base64url(zlib(JSON)). The checksum of zlib reveals a damaged link. */

import { t } from "../../base/language.ts";
import { fromBase64, PACKED_MAX, TooLong, through, toBase64 } from "../address/link.ts";
import { type OwnTrack, parseTrack } from "./own-track.ts";

const PREFIX = "#track1.";

/** The link's hash, or null if the track is too large for a link. */
export async function linkOfTrack(track: OwnTrack): Promise<string | null> {
  const json = new TextEncoder().encode(JSON.stringify(track));
  if (json.length > PACKED_MAX) return null;
  return PREFIX + toBase64(await through(json, new CompressionStream("deflate"), Infinity));
}

export async function trackOfLink(hash: string): Promise<{ ok: true; track: OwnTrack } | { ok: false; message: string }> {
  if (!hash.startsWith(PREFIX))
    return { ok: false, message: t("This track's link has a format that this lab cannot read. Open it with a newer lab.") };
  const bytes = fromBase64(hash, PREFIX);
  try {
    const json = typeof bytes === "number" ? null : await through(bytes, new DecompressionStream("deflate"), PACKED_MAX);
    const track = json && parseTrack(new TextDecoder().decode(json));
    if (track) return { ok: true, track };
  } catch (error) {
    if (error instanceof TooLong)
      return { ok: false, message: t("This link expands to more than {n} kB.", { n: PACKED_MAX >> 10 }) };
  }
  return { ok: false, message: t("This track's link is damaged or cut off. Ask for the link again.") };
}
