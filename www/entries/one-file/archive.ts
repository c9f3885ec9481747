/**
 * The site's files inside `netsplit.html`, as `scripts/site/one-file.mjs` packs them.
 *
 * Files whose paths agree up to the first dot share a pack. A pack is a data block in
 * base64 and gzip. It holds one line of JSON with each file's start and end, followed by the files.
 */

type Pack = { index: Record<string, [number, number]>; bytes: Uint8Array<ArrayBuffer> };

const TYPES: Record<string, string> = { svg: "image/svg+xml", png: "image/png", json: "application/json" };
const NEWLINE = 10;

/** The file at this path of the site, or null if there is none. */
export async function read(path: string): Promise<Blob | null> {
  const block = document.querySelector(`script[data-pack="${CSS.escape(path.split(".", 1)[0] ?? "")}"]`);
  if (!block) return null;
  const { index, bytes } = await unpack(block.textContent ?? "");
  const range = Object.hasOwn(index, path) ? index[path] : undefined;
  if (!range) return null;
  return new Blob([bytes.subarray(...range)], { type: TYPES[path.split(".").at(-1) ?? ""] ?? "" });
}

/** A file that the build always includes. */
export async function need(path: string): Promise<Blob> {
  const file = await read(path);
  if (!file) throw new Error(`this copy of the lab is incomplete: ${path} is missing`);
  return file;
}

async function unpack(base64: string): Promise<Pack> {
  const binary = atob(base64);
  const packed = new Uint8Array(binary.length);
  for (let n = 0; n < binary.length; n++) packed[n] = binary.charCodeAt(n);
  const inflated = new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"));
  const all = new Uint8Array(await new Response(inflated).arrayBuffer());
  const end = all.indexOf(NEWLINE);
  return { index: JSON.parse(new TextDecoder().decode(all.subarray(0, end))), bytes: all.subarray(end + 1) };
}
