// The files of `netsplit-page copy --only`: a site that runs some systems, without the full module and the tools that need it.

import { createHash } from "node:crypto";

const PAGES = ["index.html", "embed.html"];
const MODULES = /<meta name="modules" content='(.*?)' data-shared='(.*?)' \/>/;
/** The number of systems from which a shared module is smaller than their own modules. */
const REPLACES_FROM = { main: 2, eight: 3 };
/** The full module with its tools, the manual, and source maps. */
const LEFT_OUT = /^(netsplit(_bg\.wasm|\.js|\.d\.ts)$|docs\/|data\/search\/|lab\/(pptx|explorer-worker)-)|\.map$/;
/** The editor, the engine and the loader for the reader's programs, which only this system runs. */
const CODE = { system: "own", files: /^lab\/(quickjs|workbench|engine)-|^netsplit_fuel\.wasm$|^go-\w+\.js$/ };

/**
 * @param {string} written the systems' ids, with commas between them
 * @param {string[]} paths of the whole site
 * @param {(path: string) => Buffer} read
 * @returns {Map<string, Buffer>} the files of the copy, by path. Throws if a system is unknown.
 */
export function siteOf(written, paths, read) {
  const [, sizesText, sharedText] = MODULES.exec(String(read(PAGES[0])));
  const sizes = JSON.parse(sizesText);
  const shared = JSON.parse(sharedText);
  const systems = systemsIn(
    written,
    Object.keys(sizes).filter((name) => !(name in shared)),
  );
  const kept = sharedFor(systems, shared);
  const modules = modulesFor(systems, kept);

  const files = new Map();
  for (const path of paths.filter((path) => isNeeded(path, systems, modules))) files.set(path, read(path));
  const keptSizes = JSON.stringify(Object.fromEntries(modules.map((name) => [name, sizes[name]])));
  const meta = `<meta name="modules" content='${keptSizes}' data-shared='${JSON.stringify(kept)}' />`;
  for (const page of PAGES) {
    const html = String(files.get(page)).replace(MODULES, meta).replace("<html ", `<html data-only="${systems.join()}" `);
    files.set(page, Buffer.from(withHome(html, [...Object.values(kept).flat(), ...systems])));
  }
  for (const path of paths.filter((path) => path.startsWith("data/words/"))) files.set(path, textsOf(path, modules, read));
  for (const path of paths.filter((path) => path.startsWith("data/course/"))) files.set(path, courseOf(read(path), systems));
  return files;
}

/** The course with only these systems' playgrounds, from which the header makes its menu. @param {Buffer} file @param {string[]} systems */
function courseOf(file, systems) {
  const { cards, course } = JSON.parse(String(file));
  const playgrounds = course.playgrounds.filter(({ system }) => systems.includes(system));
  return Buffer.from(JSON.stringify({ cards, course: { ...course, playgrounds } }));
}

export const hashOf = (/** @type {Buffer} */ content) => createHash("sha256").update(content).digest("base64");

/** A page opens with one of the kept systems. That also decides which module reads a lesson file. @param {string} html @param {string[]} systems */
function withHome(html, systems) {
  const [home, system] = /data-home="([a-z]+)\/.*?"/.exec(html);
  return systems.includes(system) ? html : html.replace(home, `data-home="${systems[0]}/play"`);
}

/** @param {string} written @param {string[]} known */
function systemsIn(written, known) {
  const systems = written
    .toLowerCase()
    .split(/[\s,]+/)
    .filter(Boolean);
  const unknown = systems.find((system) => !known.includes(system));
  if (unknown !== undefined || systems.length === 0)
    throw new Error(`there is no system "${unknown ?? ""}". After --only, name some of these: ${known.join(",")}.`);
  return [...new Set(systems)];
}

/**
 * The smallest shared module that has as many of the systems as any, with those systems. It is empty if none has one.
 * @param {string[]} systems @param {Record<string, string[]>} shared
 */
function sharedFor(systems, shared) {
  let kept = {};
  let most = 0;
  for (const [name, all] of Object.entries(shared)) {
    const some = all.filter((system) => systems.includes(system));
    if (some.length > most) kept = { [name]: some };
    most = Math.max(most, some.length);
  }
  return kept;
}

/**
 * A shared module replaces the own modules of its systems. A few keep theirs beside it, which load sooner but read no lesson files.
 * @param {string[]} systems @param {Record<string, string[]>} shared
 */
function modulesFor(systems, shared) {
  let own = systems;
  for (const [name, covered] of Object.entries(shared))
    if (covered.length >= REPLACES_FROM[name]) own = own.filter((system) => !covered.includes(system));
  return [...own, ...Object.keys(shared)];
}

/** @param {string} path @param {string[]} systems @param {string[]} modules */
function isNeeded(path, systems, modules) {
  const [, module] = /^modules\/([a-z]+)/.exec(path) ?? [];
  if (module) return modules.includes(module);
  const [, system] = /^data\/(?:pictures|algorithms|names)\/([a-z]+)[-.]/.exec(path) ?? [];
  if (system) return systems.includes(system);
  return !LEFT_OUT.test(path) && (!CODE.files.test(path) || systems.includes(CODE.system));
}

/**
 * A language's file with only the texts of these modules.
 * @param {string} path @param {string[]} modules @param {(path: string) => Buffer} read
 */
function textsOf(path, modules, read) {
  const texts = { page: {}, lab: {} };
  for (const module of modules) {
    const own = JSON.parse(String(read(`modules/${module}.${path.split("/").pop()}`)));
    for (const part of Object.keys(texts)) Object.assign(texts[part], own[part]);
  }
  return Buffer.from(JSON.stringify(texts));
}
