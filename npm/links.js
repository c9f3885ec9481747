// Converts between runs and the text of links, with the page's own encoder. links.d.ts documents the functions.
import { Lab } from "../dist/netsplit.js";
import { packedOf, textOf } from "../www/app/address/link.ts";
import { withoutPunctuation } from "../www/base/link-punctuation.ts";

export async function openLink(text, options) {
  if (typeof text !== "string") return failure("link-text", "text", "This is not a link to a run.", "Pass the link as a string.");
  // As on the command line, the page's address and the `#` are optional.
  const hash = `#${text.slice(text.indexOf("#") + 1).trim()}`;
  const packed = await packedOf(withoutPunctuation(hash));
  if (!packed.ok) return { ok: false, error: packed.error };
  const opened = Lab.open({ link: packed.value }, options);
  if (!opened.ok) return opened;
  const arrived = await opened.value.arrive(options);
  if (arrived.ok) return opened;
  opened.value.free();
  return arrived;
}

export async function linkOf(lab) {
  if (!(lab instanceof Lab)) return failure("bad-source", "lab", "This is not a lab.", "Pass the `value` of `Lab.open`.");
  const packed = lab.link();
  return packed.ok ? { ok: true, value: await textOf(packed.value) } : packed;
}

const failure = (code, place, message, hint) => ({ ok: false, error: { code, place, message, hint } });
