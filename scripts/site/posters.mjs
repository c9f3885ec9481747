// Draws what an embed shows before it loads the wasm. www/entries/embed/poster.ts reads these files.

/**
 * One file for each scenario and playground, with its title, its question and its opening picture in every language and theme.
 * @param {import("./site-lab.mjs").SiteLab} full the full module
 * @returns {Map<string, Buffer>} the new files, by path
 */
export function posters({ lab, languages }) {
  const byId = new Map();
  for (const lang of languages)
    for (const card of [...lab.scenarios(lang), ...playgroundCards(lab, lang)])
      byId.set(card.id, { ...byId.get(card.id), [lang]: poster(lab, card, lang) });
  return new Map(
    [...byId].map(([id, all]) => [`data/pictures/${id.replaceAll("/", "-")}.json`, Buffer.from(JSON.stringify(all))]),
  );
}

/** @typedef {typeof import("../../dist/netsplit.js")} Glue */

/**
 * A playground has no card in the catalog, so its texts come from its run.
 * @param {Glue} lab
 * @param {string} lang
 */
function playgroundCards(lab, lang) {
  return lab.course(lang).playgrounds.map(({ id }) => {
    const opened = lab.Lab.open({ scenario: id }, { lang });
    if (!opened.ok) throw new Error(`${id}: ${opened.error.message}`);
    const { title, about } = opened.value.playground();
    opened.value.free();
    return { id, title, question: about };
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
