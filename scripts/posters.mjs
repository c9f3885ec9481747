// Draws what an embed shows before it loads the wasm. www/embed/poster.ts reads these files.

import { basename } from "node:path";

/**
 * One file for each scenario, with its title, its question and its opening picture in every language and theme.
 * @param {Map<string, Buffer>} site the built files, by path
 * @returns {Promise<Map<string, Buffer>>} the new files, by path
 */
export async function posters(site) {
  const lab = await import(`data:text/javascript;base64,${site.get("netsplit.js").toString("base64")}`);
  lab.initSync({ module: site.get("netsplit_bg.wasm") });
  const byId = new Map();
  for (const lang of ["en", ...addLanguages(lab, site)])
    for (const card of lab.scenarios(lang)) byId.set(card.id, { ...byId.get(card.id), [lang]: poster(lab, card, lang) });
  return new Map(
    [...byId].map(([id, all]) => [`data/pictures/${id.replaceAll("/", "-")}.json`, Buffer.from(JSON.stringify(all))]),
  );
}

/** @typedef {typeof import("../dist/netsplit.js")} Glue */

/** Gives the site's translations to the wasm, and returns their language codes. */
function addLanguages(/** @type {Glue} */ lab, /** @type {Map<string, Buffer>} */ site) {
  const files = [...site].filter(([path]) => path.startsWith("data/words/"));
  return files.map(([path, content]) => {
    const lang = basename(path, ".json");
    const added = lab.addLanguage(lang, JSON.parse(String(content)).lab);
    if (!added.ok) throw new Error(`${path}: ${added.error.message}`);
    return lang;
  });
}

/**
 * @param {Glue} lab
 * @param {{ id: string, title: string, question: string }} card
 * @param {string} lang
 */
function poster(lab, { id, title, question }, lang) {
  const [light, dark] = ["light", "dark"].map((theme) => lab.scenarioPicture(id, "opening", theme, lang));
  if (!light || !dark) throw new Error(`${id} has no opening picture`);
  return { title, question, picture: description(light), light: withoutNames(light), dark: withoutNames(dark) };
}

const ENTITIES = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"' };

/** The text of a picture's first title, which describes all of it. */
const description = (/** @type {string} */ svg) =>
  /<title>(.*?)<\/title>/s.exec(svg)[1].replace(/&\w+;/g, (name) => ENTITIES[name]);

/** A picture without its shapes' ids and tooltips, which an `<img>` cannot use. */
const withoutNames = (/** @type {string} */ svg) => svg.replace(/ data-id="[^"]*"|<title>.*?<\/title>/gs, "");
