// The files that Go sees instead of the course's own. `go build -overlay` swaps them in, so the student's folder stays as it is.

import { readFileSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { sourcesIn } from "./layout.js";

const STAND_INS = fileURLToPath(new URL("stand-ins/", import.meta.url));

/** The files of the course's tests in the folder of the lab, each with a text that tells it from a student's file of that name. */
const HARNESS = {
  "config.go": /^func make_config\(/m,
  "proxy.go": /^type Rfproxy\b/m,
  "server.go": /^type rfsrv\b/m,
  "test.go": /^func makeTest\(/m,
};

/**
 * @param {import("./layout.js").Layout} layout
 * @returns {{ files: Map<string, string | null>, main: string }} the text of each file by its path, or null for a hidden one; and the
 * import path of the program
 */
export function overlayOf({ root, module, raft }) {
  // The course's packages lie beside the lab.
  const course = dirname(raft);
  const importPath = (/** @type {string} */ folder) => [module, ...relative(root, folder).split(sep)].filter(Boolean).join("/");
  const adapted = (/** @type {string} */ file) =>
    readFileSync(file, "utf8").replace(
      /"6\.5840\/(.+)"/g,
      (_, name) => `"${importPath(name === "raft" ? raft : join(course, name))}"`,
    );

  /** @type {Map<string, string | null>} */
  const files = new Map();
  const folders = {
    labrpc: "labrpc",
    tester1: "tester1",
    lab: "netsplit/lab",
    server: "netsplit/server",
    stdout: "netsplit/stdout",
  };
  for (const [standIn, folder] of Object.entries(folders)) {
    for (const file of sourcesIn(join(course, folder))) files.set(file, null);
    for (const file of sourcesIn(join(STAND_INS, standIn))) files.set(join(course, folder, basename(file)), adapted(file));
  }
  for (const file of sourcesIn(raft)) {
    const text = readFileSync(file, "utf8");
    if (HARNESS[basename(file)]?.test(text)) files.set(file, null);
    if (/^type Persister struct\b/m.test(text)) files.set(file, adapted(join(STAND_INS, "raft/persister.go")));
  }
  return { files, main: importPath(join(course, folders.server)) };
}
