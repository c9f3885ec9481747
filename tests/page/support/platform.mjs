/** A stand-in for a learning platform, modeled on Moodle 4.5. The npm package scorm-again checks the names and formats of its values. */
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { unzipSync } from "fflate";
import { DIST, ROOT, serve } from "./harness.mjs";
import { importFromPage } from "./in-node.mjs";

export const STUDENT = "cmi.core.student_id";
export const STATUS = "cmi.core.lesson_status";
export const SCORE = "cmi.core.score.raw";
export const RECORD = "cmi.suspend_data";

/**
 * @typedef {object} Server
 * @property {Record<string, string>} values one attempt, as the gradebook has it
 * @property {boolean} [isOffline]
 * @property {number[]} [replies] the HTTP statuses of the next requests, after which all succeed
 * @property {"refuses" | "cuts" | "cuts later" | "refuses later"} [beyond4096] what it does with long work; "later" is at the commit
 */

/**
 * The object that a platform's page offers. It has Moodle's habits: it sends a changed value once, whether or not that arrives,
 * and it answers "true" while offline or hidden. Its source also runs in the browser, so it uses nothing else of this module.
 * @param {Server} server
 * @param {typeof import("scorm-again").Scorm12API} Checker
 */
export function standIn(server, Checker) {
  const record = "cmi.suspend_data";
  const checker = new Checker({ logLevel: 5 });
  checker.LMSInitialize("");
  const values = { "cmi.core.lesson_status": "not attempted", ...server.values };
  let sent = { ...values };

  function LMSSetValue(name, value) {
    if (name === record) {
      if (value.length > (server.beyond4096 === "refuses" ? 4096 : 64_000)) return "false";
      values[name] = server.beyond4096 === "cuts" ? value.slice(0, 4096) : value;
      return "true";
    }
    if (checker.LMSSetValue(name, value) !== "true") return "false";
    values[name] = name.includes(".score.") ? String(Number(value)) : value;
    return "true";
  }

  function LMSCommit() {
    const changed = Object.fromEntries(Object.entries(values).filter(([name, value]) => sent[name] !== value));
    sent = { ...values };
    if (server.isOffline || globalThis.navigator?.onLine === false) return "true";
    if (server.replies?.shift() === 503) return String(globalThis.document?.hidden === true);
    if (changed[record]?.length > 4096) {
      if (server.beyond4096 === "refuses later") return "false";
      if (server.beyond4096 === "cuts later") changed[record] = changed[record].slice(0, 4096);
    }
    Object.assign(server.values, changed);
    return "true";
  }

  function LMSFinish() {
    const status = "cmi.core.lesson_status";
    const margin = values["cmi.core.score.raw"] - values["cmi.student_data.mastery_score"];
    if (values[status] === "not attempted") values[status] = "completed";
    if (!Number.isNaN(margin)) values[status] = margin >= 0 ? "passed" : "failed";
    return LMSCommit();
  }

  return { LMSInitialize: () => "true", LMSGetValue: (name) => values[name] ?? "", LMSSetValue, LMSCommit, LMSFinish };
}

/**
 * The files of a package, without a visit to Share.
 * @param {{ scenario?: string, lesson?: string, language?: string }} assignment a built-in scenario, or the text of a lesson file
 */
export async function packageOf({ scenario = "", lesson, language = "en" }) {
  const { PACKED, scormPackage } = await importFromPage(["share/dialog/scorm-package.ts"]);
  const address = lesson === undefined ? `#${scenario}` : await linkTo(lesson);
  const files = unzipSync(scormPackage({ title: "Homework", address, scenario, language }, {}));
  for (const path of PACKED) files[path] = await readFile(join(DIST, path));
  return files;
}

/** @param {string} lesson */
async function linkTo(lesson) {
  const { headless } = await import("./headless.mjs");
  const { Lab, linkOf, readScenario } = await headless();
  const { value: lab } = Lab.open({ plan: readScenario("lesson.toml", lesson).value.plan });
  await lab.seekTime(lab.scenario().start_us);
  const { value: link } = await linkOf(lab);
  lab.free();
  return link;
}

/**
 * Serves a package below a platform's page, and opens that page.
 * @param {ReturnType<typeof import("./harness.mjs").laboratory>} lab
 * @param {import("node:test").TestContext} t
 * @param {Record<string, Uint8Array>} files
 */
export async function openPlatform(lab, t, files) {
  const folder = await mkdtemp(join(tmpdir(), "platform-"));
  const upload = async (files) => {
    for (const [path, content] of Object.entries(files)) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), content);
    }
  };
  await upload({
    ...files,
    "api.js": `${await readFile(join(ROOT, "node_modules/scorm-again/dist/scorm12.min.js"))}\n;${standIn}`,
    "platform.html": '<!doctype html><link rel="icon" href="data:,"><script src="api.js"></script><body>',
  });
  const site = await serve(folder, "/", "no-store", { compresses: false });
  t.after(() => site.stop().then(() => rm(folder, { recursive: true })));
  const sites = [new URL(site.url).origin];
  const visit = await lab.visit(t, { path: `${site.url}platform.html`, started: false, calm: true, sites });
  const { page } = visit;
  const sco = page.frameLocator("iframe");
  const embed = sco.frameLocator("iframe");
  return {
    page,
    sco,
    embed,
    upload,
    /** The package may be probing its server just then. */
    async goOffline() {
      visit.expectComplaint(/(?=.*\/index\.html).*ERR_INTERNET_DISCONNECTED/);
      await page.context().setOffline(true);
    },
    values: () => page.evaluate(() => window.server.values),
    /** Like Moodle, a new login clears the web storage, but not IndexedDB. */
    logIn: () => page.evaluate(logIn),
    /** Starts a visit with these values, in a new browser with this `storage`. With null, it is the same browser. */
    async launch(values, { storage = {}, width = 990 } = {}) {
      if (storage) {
        await page.evaluate(logIn);
        await page.evaluate(replaceStorage, storage);
      }
      await page.evaluate(enter, { values, width });
      await embed.locator(":root[data-lab=ready][data-settled]").waitFor({ state: "attached" });
    },
  };
}

function logIn() {
  document.querySelector("iframe")?.remove();
  sessionStorage.clear();
  localStorage.clear();
}

/** @param {Record<string, string>} storage */
async function replaceStorage(storage) {
  Object.assign(localStorage, storage);
  await new Promise((resolve) => (indexedDB.deleteDatabase("netsplit.scorm").onsuccess = resolve));
}

/** @param {{ values: Record<string, string>, width: number }} visit */
function enter({ values, width }) {
  document.querySelector("iframe")?.remove();
  window.server = { values };
  window.API = standIn(window.server, Scorm12API);
  document.body.innerHTML = `<iframe src="index.html" width="${width}" height="680" allowfullscreen></iframe>`;
}
