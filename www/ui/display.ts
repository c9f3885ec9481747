/** The Display dialog: theme, motion, layout, language and shortcuts. */

import type { App } from "../app/app.ts";
import type { Settings } from "../app/preferences.ts";
import { LabRoot } from "../app/root.ts";
import type { Lang } from "../netsplit.js";
import { openDialog } from "./dialog.ts";
import { h } from "./dom.ts";
import { LANGUAGES, language, t } from "./language.ts";

export function openDisplay(app: App) {
  const { settings } = app;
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
    choice(settings, "layout", t("Layout"), [
      ["ring", t("Ring")],
      ["row", t("Row")],
      ["two-sites", t("Two sites")],
    ]),
    // Buttons say which keys press them.
    toggle(settings, "shortcuts", t("Single-key shortcuts"), rebuild),
    toggle(settings, "stopAtViolation", t("Pause when a property is violated")),
    present(settings),
  ]);
  // What opened it may have been made anew.
  dialog.addEventListener("close", () => {
    if (document.activeElement === document.body)
      (document.querySelector("netsplit-header [data-key=display]") as HTMLElement | null)?.focus();
  });
  return dialog;
}

function rebuild() {
  const root = document.querySelector("netsplit-lab");
  if (root instanceof LabRoot) root.rebuild();
}

/** The languages, each in its own. */
function languages(choose: (code: Lang) => void) {
  const options = Object.entries(LANGUAGES).map(([code, name]) =>
    h("option", { value: code, lang: code, selected: code === language() }, name),
  );
  const select = h("select", { onchange: () => choose(select.value as Lang) }, options);
  return h("label", { class: "field" }, h("span", null, t("Language")), select);
}

function choice(settings: Settings, name: "theme" | "motion" | "layout", legend: string, options: [string, string][]) {
  return h(
    "fieldset",
    { class: "choice" },
    h("legend", null, legend),
    options.map(([value, label]) =>
      h(
        "label",
        null,
        h("input", {
          type: "radio",
          name,
          value,
          checked: settings.values[name] === value,
          onchange: () => settings.set(name, value as never),
        }),
        label,
      ),
    ),
  );
}

function toggle(settings: Settings, name: "shortcuts" | "stopAtViolation", label: string, then: () => void = () => {}) {
  const change = () => {
    settings.set(name, input.checked);
    then();
  };
  const input = h("input", { type: "checkbox", checked: settings.values[name], onchange: change });
  return h("label", { class: "toggle" }, input, label);
}

/** Presentation mode lives in the URL and is not stored, so the next visit starts without it. */
function present(settings: Settings) {
  const input = h("input", {
    type: "checkbox",
    checked: settings.values.present,
    onchange: () => settings.override("present", input.checked),
  });
  return h("label", { class: "toggle" }, input, t("Presentation mode: larger text, no instructions"));
}
