// Which command runs which page tests. A new file runs only in `make test-slow`, unless it is in `released/`.

import { readdirSync } from "node:fs";

/** The page's main paths. They need only Trunk's build: nothing from `scripts/site/publish.mjs`, and no command line. */
const QUICK = [
  "access/by-ear",
  "app/settled",
  "details/settings",
  "released/code",
  "story/lesson-parts",
  "story/newcomer",
  "systems/systems",
  "time/time",
  // These need no browser.
  "app/words",
  "course/order",
  "layout/styles",
  "released/calls",
  "scripts/gates",
];

/**
 * What `.ci/run` adds to the quick files and the folder `released/`. Together with that folder, they take about six minutes.
 * A file enters this list only if another leaves it.
 */
const LANDING = [
  "browsers/webkit",
  "course/course-walk",
  "embed/embed",
  "embed/scorm",
  "package/package",
  "play/board",
  "play/layout",
  "play/service",
  "play/traffic",
  "play/ways",
  "published/policy",
  "published/sizes",
  // These also test what was released.
  "course/progress-file",
  "files/links",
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
const code = without(startingWith("code/"), quick);
const lessons = without(["course/", "layout/", "story/"].flatMap(startingWith), quick);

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
