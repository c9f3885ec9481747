// Finds the Raft lab in a student's folder of MIT's course 6.5840, formerly 6.824.

import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * @typedef {object} Layout
 * @property {string} root the folder with go.mod
 * @property {string} module the name in that file
 * @property {string} raft the folder with the student's Raft
 */

/** Where the lab lies, seen from its own folder, from `src` and from the repository. The present layout goes first. */
const PLACES = [".", "raft1", "raft", "src/raft1", "src/raft"];

/** @param {string} folder @returns {Layout} */
export function findLayout(folder) {
  if (!existsSync(folder)) throw new Error(`${folder}: there is no such folder.`);
  const start = realpathSync(statSync(folder).isDirectory() ? folder : dirname(folder));
  const raft = PLACES.map((place) => join(start, place)).find(hasRaft);
  if (!raft)
    throw new Error(`${folder} has no Raft lab. Name the folder raft1 or raft, in which a Go file has the function Make.`);

  let root = raft;
  while (!existsSync(join(root, "go.mod"))) {
    if (dirname(root) === root) throw new Error(`${raft} belongs to no go.mod. The course has had one since 2021.`);
    root = dirname(root);
  }
  const [, module] = /^\s*module\s+"?([^\s"]+)/m.exec(readFileSync(join(root, "go.mod"), "utf8")) ?? [];
  if (!module) throw new Error(`${join(root, "go.mod")} names no module.`);
  return { root, module, raft };
}

/** The paths of a package's Go files, without its tests. @param {string} folder */
export function sourcesIn(folder) {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return [];
  const names = readdirSync(folder).filter((name) => name.endsWith(".go") && !name.endsWith("_test.go"));
  return names.map((name) => join(folder, name));
}

/** @param {string} folder */
function hasRaft(folder) {
  return sourcesIn(folder).some((file) => /^func Make\(/m.test(readFileSync(file, "utf8")));
}
