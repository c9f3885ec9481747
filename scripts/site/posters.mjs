// Draws what an embed shows before it loads the wasm. www/entries/embed/poster.ts reads these files.

/** The picture of a figure in a column of the usual width. */
const FIGURE = { width: 720, height: 378 };
const COLOR = /(?<=(?:fill|stroke)=")#\w+/g;

/**
 * One file for each scenario and playground, with its title, its question and its opening picture in every language and theme.
 * A playground has further files for figures: one without its logs, and one for each famous failure.
 * @param {import("./site-lab.mjs").SiteLab} full the full module
 * @returns {Promise<Map<string, Buffer>>} the new files, by path
 */
export async function posters({ lab, languages }) {
  const byId = new Map();
  const add = (id, lang, poster) => byId.set(id, { ...byId.get(id), [lang]: poster });
  for (const lang of languages) {
    const playgrounds = playgroundCards(lab, lang);
    for (const card of [...lab.scenarios(lang), ...playgrounds])
      add(
        card.id,
        lang,
        poster(card, (theme) => lab.scenarioPicture(card.id, "opening", theme, lang)),
      );
    for (const card of playgrounds)
      for (const [name, figure] of await figurePosters(lab, card, lang)) add(`${card.id}.${name}`, lang, figure);
  }
  return new Map([...byId].map(([id, all]) => [`data/pictures/${id.replaceAll("/", "-")}.json`, fileOf(all)]));
}

/**
 * The languages' pictures differ only in their texts. So a file has each line of SVG once, and a picture lists its lines by index.
 * @param {Record<string, { light: string, ending?: string }>} byLanguage
 */
function fileOf(byLanguage) {
  const indexes = new Map();
  const indexOf = (/** @type {string} */ line) => {
    if (!indexes.has(line)) indexes.set(line, indexes.size);
    return indexes.get(line);
  };
  const posters = {};
  for (const [lang, { light, ending, ...rest }] of Object.entries(byLanguage))
    posters[lang] = { ...rest, light: light.split("\n").map(indexOf), ending: ending?.split("\n").map(indexOf) };
  return Buffer.from(JSON.stringify({ posters, lines: [...indexes.keys()] }));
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

/** @typedef {{ id: string, title: string, question: string }} Card */

/**
 * The posters of a playground's figures, by the names that www/entries/embed/figure-options.ts gives them.
 * @param {Glue} lab
 * @param {Card} card
 * @param {string} lang
 */
async function figurePosters(lab, card, lang) {
  const playground = lab.Lab.open({ scenario: card.id }, { lang }).value;
  await playground.arrive();
  const plain = (theme) => playground.svg(playground.scenario().view, { ...FIGURE, theme, without_logs: true }).value;
  const all = [["figure", poster(card, plain)]];
  for (const { id, title, question } of playground.playground().famous_failures) {
    const { opens, famous_failure: famousFailure } = playground.press({ famous_failure: id }).value;
    const run = lab.Lab.open({ scenario: card.id, plan: opens }, { lang }).value;
    await run.seekTime(famousFailure.start_us);
    const draw = (theme) => run.svg(famousFailure.view, { ...FIGURE, theme }).value;
    const opening = poster({ id, title, question }, draw);
    await run.seekTime(famousFailure.end_us);
    all.push([id, { ...opening, ending: withoutNames(draw("light")) }]);
    run.free();
  }
  playground.free();
  return all;
}

/**
 * The dark picture has the same shapes, so only its colors are kept.
 * @param {Card} card
 * @param {(theme: "light" | "dark") => string | undefined} draw
 */
function poster({ id, title, question }, draw) {
  const light = draw("light");
  const darkColors = draw("dark")?.match(COLOR);
  if (!light || !darkColors) throw new Error(`${id} has no opening picture`);
  const dark = Object.fromEntries(light.match(COLOR).map((color, n) => [color, darkColors[n]]));
  return { title, question, picture: description(light), light: withoutNames(light), dark };
}

const ENTITIES = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"' };

/** The text of a picture's first title, which describes all of it. */
const description = (/** @type {string} */ svg) =>
  /<title>(.*?)<\/title>/s.exec(svg)[1].replace(/&\w+;/g, (name) => ENTITIES[name]);

/** A picture without its shapes' ids and tooltips, which an `<img>` cannot use. */
const withoutNames = (/** @type {string} */ svg) => svg.replace(/ data-id="[^"]*"|<title>.*?<\/title>/gs, "");
