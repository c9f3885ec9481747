// Finds the browsers that the tests use. As a command, it prints a program's path, or fails if there is none:
//   node scripts/testing/browsers.mjs CHROMIUM

import { realpathSync, statSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

/** The usual commands and macOS applications, by the variable that overrides them. The preferred one is first. */
const USUAL = {
  CHROMIUM: {
    commands: ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"],
    applications: ["Chromium.app/Contents/MacOS/Chromium", "Google Chrome.app/Contents/MacOS/Google Chrome"],
  },
  CHROMEDRIVER: { commands: ["chromedriver"], applications: [] },
  FIREFOX: { commands: ["firefox-esr", "firefox"], applications: ["Firefox.app/Contents/MacOS/firefox"] },
  WEBKITDRIVER: { commands: ["WebKitWebDriver"], applications: [] },
};

/**
 * The path of a browser or driver. Throws an error that says what to do if there is none.
 * @param {keyof typeof USUAL} variable the environment variable that may hold a path or a command
 * @param {NodeJS.ProcessEnv} env
 * @returns {string}
 */
export function findBrowser(variable, env = process.env) {
  const onPath = (/** @type {string} */ name) => (env.PATH ?? "").split(delimiter).map((folder) => resolve(folder, name));
  const installed = (/** @type {string} */ name) => [env.HOME ?? "/", "/"].map((root) => join(root, "Applications", name));
  const { commands, applications } = USUAL[variable];
  const chosen = env[variable];
  const paths = chosen ? [...onPath(chosen), resolve(chosen)] : [...commands.flatMap(onPath), ...applications.flatMap(installed)];
  const found = paths.find(isProgram);
  if (found) return found;
  if (chosen) throw new Error(`${variable} is set to "${chosen}", which is not an executable file.`);
  throw new Error(`There is no ${commands.join(" or ")}. Run \`make setup\`, or set ${variable} to the program's path.`);
}

function isProgram(/** @type {string} */ path) {
  try {
    const file = statSync(path);
    return file.isFile() && (file.mode & 0o111) !== 0;
  } catch {
    return false;
  }
}

if (process.argv[1] && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  try {
    console.log(findBrowser(process.argv[2]));
  } catch (error) {
    console.error(error.message);
    process.exitCode = 1;
  }
}
