// Which command runs which page tests. A new file runs only in `make test-slow`, unless it is in `released/`.

import { readdirSync } from "node:fs";

/** The page's main paths. They need only Trunk's build: nothing from `scripts/site/publish.mjs`, and no command line. */
const QUICK = [
  "access/by-ear",
  "app/settled",
  "panels/details/settings",
  "released/code",
  "course/story/lesson-parts",
  "course/story/newcomer",
  "systems/systems",
  "views/algorithm/broken-lines",
  "views/time-bar/time",
  // These need no browser.
  "app/templates",
  "app/words",
  "course/catalog/order",
  "layout/styles",
  "published/manual-controls",
  "released/calls",
  "scripts/edit-loop",
  "scripts/gates",
];

/**
 * What `.ci/run` adds to the quick files and the folder `released/`. Together with that folder, they take about six minutes.
 * A file enters this list only if another leaves it.
 */
const LANDING = [
  "browsers/webkit",
  "course/catalog/course-walk",
  "entries/embed/embed",
  "entries/host-page/scorm",
  "package/package",
  "panels/playground/board",
  "panels/playground/layout",
  "panels/playground/service",
  "panels/playground/traffic",
  "panels/playground/ways",
  "published/policy",
  "published/sizes",
  "views/program/limits",
  "views/program/page",
  // These also test what was released.
  "course/catalog/progress-file",
  "share/links",
  "package/released",
  "published/manual-links",
];

export const ALL = readdirSync(new URL(".", import.meta.url), { recursive: true })
  .filter((path) => path.endsWith(".test.mjs"))
  .sort();

/** @param {string} start of a path */
function startingWith(start) {
  const files = ALL.filter((file) => file.startsWith(start));
  if (files.length === 0) throw new Error(`no test file starts with tests/page/${start}`);
  return files;
}

/** @param {string[]} names without their endings */
const named = (names) => names.flatMap((name) => startingWith(`${name}.`));

/** @param {string[]} files @param {string[]} others */
const without = (files, others) => files.filter((file) => !others.includes(file));

const quick = named(QUICK);
const slow = without(ALL, quick);
const code = without(startingWith("course/code-editor/"), quick);
const lessons = without(["course/catalog/", "course/story/", "layout/"].flatMap(startingWith), quick);

const LISTS = new Map([
  ["quick", quick],
  ["landing", without([...startingWith("released/"), ...named(LANDING)], quick)],
  ["slow", slow],
  ["slow-code", code],
  ["slow-lessons", lessons],
  ["slow-site", without(slow, [...code, ...lessons])],
]);

/** @param {string} name a list, or the start of a path */
export const filesOf = (name) => LISTS.get(name) ?? startingWith(name);
