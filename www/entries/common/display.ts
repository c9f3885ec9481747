/** The Display dialog: theme, motion, playback, language and shortcuts. */

import { html } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { openDialog } from "../../app/elements/dialog.ts";
import { LabRoot } from "../../app/elements/root.ts";
import { LANGUAGES, language, t } from "../../base/language.ts";
import type { Settings } from "../../base/preferences.ts";
import type { Lang } from "../../netsplit.js";

type App = Parts<"settings" | "run" | "look" | "speak">;

export function openDisplay(app: App) {
  const { settings } = app;
  const storedLayout = settings.values.layout;
  const dialog = openDialog(t("Display"), () => [
    languages(async (code) => {
      await app.speak(code);
      dialog.close();
      rebuild();
      openDisplay(app).querySelector("select")?.focus();
    }),
    choice(settings, "theme", t("Theme"), [
      ["system", t("System default")],
      ["light", t("Light")],
      ["dark", t("Dark")],
    ]),
    choice(settings, "motion", t("Motion"), [
      ["system", t("System default")],
      ["full", t("Smooth")],
      ["reduced", t("Reduced motion")],
    ]),
    settings.values.layout === "ring"
      ? ""
      : toggle(t("Use the usual layout of the nodes"), false, (on) => settings.set("layout", on ? "ring" : storedLayout)),
    toggle(t("Single-key shortcuts"), settings.values.shortcuts, (on) => {
      settings.set("shortcuts", on);
      // Buttons announce their shortcuts.
      rebuild();
    }),
    toggle(t("Slow down at key events"), settings.values.pacing, (on) => settings.set("pacing", on)),
    toggle(t("Pause when a check fails"), settings.values.stopAtViolation, (on) => settings.set("stopAtViolation", on)),
    app.run.questionViews.length > 0
      ? toggle(t("Hide the answers"), app.look.hidesAnswers, (on) => app.look.hideAnswers(on))
      : "",
    // Presentation mode lives in the URL and is not stored, so the next visit starts without it.
    toggle(t("Presentation mode: larger text, steps with Page Down"), settings.values.present, (on) =>
      settings.override("present", on),
    ),
  ]);
  // The opening button may have been rebuilt.
  dialog.addEventListener("close", () => {
    if (document.activeElement === document.body)
      // Only the one that is visible takes the focus.
      for (const key of ["display", "menu"]) document.querySelector<HTMLElement>(`netsplit-header [data-key=${key}]`)?.focus();
  });
  return dialog;
}

function rebuild() {
  const root = document.querySelector("netsplit-lab");
  if (root instanceof LabRoot) root.rebuild();
}

/** Lists the languages by their native names. */
function languages(choose: (code: Lang) => void) {
  const options = Object.entries(LANGUAGES).map(
    ([code, name]) => html`<option value=${code} lang=${code} .selected=${code === language()}>${name}</option>`,
  );
  const change = (event: Event) => choose((event.target as HTMLSelectElement).value as Lang);
  return html`<label class="field"><span>${t("Language")}</span><select @change=${change}>${options}</select></label>`;
}

function choice(settings: Settings, name: "theme" | "motion", legend: string, options: [string, string][]) {
  const radio = ([value, label]: [string, string]) => html`
    <label><input type="radio" name=${name} value=${value} .checked=${settings.values[name] === value}
      @change=${() => settings.set(name, value as never)} />${label}</label>`;
  return html`<fieldset class="choice"><legend>${legend}</legend>${options.map(radio)}</fieldset>`;
}

function toggle(label: string, checked: boolean, set: (on: boolean) => void) {
  const change = (event: Event) => set((event.target as HTMLInputElement).checked);
  return html`<label class="toggle"><input type="checkbox" .checked=${checked} @change=${change} />${label}</label>`;
}
