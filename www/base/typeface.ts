/**
 * The page's typeface. Nothing waits for it, and without it text has the system's font. It is loaded from its bytes, so that it
 * needs no exception in a security policy, and also comes out of `netsplit.html`.
 */

/** Resolves to whether the typeface is now in use. */
export async function loadTypeface(fetchFile: (path: string) => Promise<Response>) {
  try {
    const bytes = await (await fetchFile("styles/inter.woff2")).arrayBuffer();
    document.fonts.add(await new FontFace("Inter", bytes, { weight: "400 600" }).load());
    return true;
  } catch {
    return false;
  }
}
