// Starts a built site's full wasm module under Node.

import { basename } from "node:path";

/** @typedef {{ lab: typeof import("../../dist/netsplit.js"), languages: string[] }} SiteLab the module, and its languages with English first */

/**
 * @param {Map<string, Buffer>} site the built files, by path
 * @returns {Promise<SiteLab>}
 */
export async function siteLab(site) {
  const lab = await import(`data:text/javascript;base64,${site.get("netsplit.js").toString("base64")}`);
  lab.initSync({ module: site.get("netsplit_bg.wasm") });
  const files = [...site].filter(([path]) => path.startsWith("data/words/"));
  const added = files.map(([path, content]) => {
    const lang = basename(path, ".json");
    const added = lab.addLanguage(lang, JSON.parse(String(content)).lab);
    if (!added.ok) throw new Error(`${path}: ${added.error.message}`);
    return lang;
  });
  return { lab, languages: ["en", ...added] };
}
