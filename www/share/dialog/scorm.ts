/** The Share dialog's part that saves a scenario as a SCORM package. */

import { html } from "lit-html";
import { formatLook } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { fetchFile, IS_ONE_FILE } from "../../base/download/files.ts";
import { language, t } from "../../base/language.ts";
import { isPublished, ONLY } from "../../base/published.ts";
import { save } from "../../base/run-file.ts";
import { tracked } from "../../base/settled.ts";
import { leftOut } from "../../ui/download-bar.ts";
import { button } from "../../ui/templates.ts";
import { addressOfStart } from "../embed-snippet/embed-opening.ts";
import { unverified, verifyLesson } from "../open-file/scenario-file.ts";
import type { Assignment } from "./scorm-package.ts";

type App = Parts<"frames" | "wasm" | "run" | "look" | "address" | "runs">;

/** Empty for a run without a goal to grade. */
export function scormPart(app: App) {
  const { lab, run } = app;
  const exercise = lab?.exercise();
  if (!lab?.scenario() || !(exercise ? exercise.tests.length : lab.challenge() || run.scenario?.steps.length)) return "";
  const heading = html`<h3>${t("Learning platform")}</h3>`;
  const obstacle = whyNoPackage();
  if (obstacle) return html`${heading}<p>${obstacle}</p>`;
  const said = Object.assign(document.createElement("span"), { role: "status" });
  const onPress = () => tracked(verifyAndSave(app, said));
  return html`${heading}
    <p>${t("Upload the package to a platform such as Moodle. It hosts the scenario from its start, and keeps grades and work.")}</p>
    <div class="row">${button(t("Save a SCORM package (ZIP)"), onPress)}${said}</div>`;
}

/** A lesson file that fails a check is packed only if its author insists. */
async function verifyAndSave(app: App, said: HTMLElement) {
  const { id = "", title = "" } = app.run.scenario ?? {};
  const { lesson } = app.run.need().plan();
  const { hidesAnswers, view, model } = app.look;
  const query = hidesAnswers ? formatLook("", { answers: "0", view, model }) : "";
  const pack = async () => savePackage({ title, address: await addressOfStart(app), scenario: id, query }, said);
  const anyway = { label: t("Save the package anyway"), run: () => tracked(pack()) };
  const verified = lesson ? verifyLesson(app, title, lesson, anyway) : null;
  if (verified?.passed === false) return;
  // A plan does not keep the name of its file.
  const notice = verified?.skipped ? unverified(app, "FILE.toml") : [];
  await pack();
  said.textContent ||= notice.join(" ");
}

/** Null if this lab can save a package. That needs the one-file copy, which only a published site can fetch. */
export function whyNoPackage() {
  if (IS_ONE_FILE)
    return t(
      "The offline copy cannot save a SCORM package. Use the lab on a website, or install its npm package and run “npx --no -- netsplit-page serve”.",
    );
  if (isPublished()) return ONLY ? leftOut() : null;
  return t(
    "This development build cannot save a SCORM package. Run “make preview”, and save it in the lab at the address that this prints.",
  );
}

/** @param said shows the progress, or the failure */
export async function savePackage(assignment: Omit<Assignment, "language">, said: HTMLElement) {
  said.textContent = t("Packing the lab…");
  said.textContent = await writePackage(assignment).then(
    () => "",
    () => t("The package could not be made. Check the connection and try again."),
  );
}

async function writePackage({ title, address, scenario, query = "" }: Omit<Assignment, "language">) {
  const { PACKED, packageName, scormPackage } = await import("./scorm-package.ts");
  if (address === "") throw new Error("the scenario does not fit in a link");
  const files = await Promise.all(
    PACKED.map(async (path) => {
      const response = await fetchFile(path);
      if (!response.ok) throw new Error(`${path} is missing`);
      return [path, new Uint8Array(await response.arrayBuffer())];
    }),
  );
  const assignment = { title: title || "Netsplit", address, scenario, query, language: language() };
  save(packageName(assignment), "application/zip", scormPackage(assignment, Object.fromEntries(files)));
}
