// @ts-check
/** The Display dialog: theme, motion, layout, language and shortcuts. */
import { openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { LANGUAGES, language, t } from "./language.js";
import { LabRoot } from "./root.js";

/** @param {import("./app.js").App} app */
export function openDisplay(app) {
  const { settings } = app;
  const dialog = openDialog(t("Display"), () => [
    languages(async (code) => {
      await app.speak(code);
      dialog.close();
      rebuild();
      openDisplay(app).querySelector("select")?.focus();
    }),
    choice(settings, "theme", t("Theme"), [["system", t("System default")], ["light", t("Light")], ["dark", t("Dark")]]),
    choice(settings, "motion", t("Motion"), [["system", t("System default")], ["full", t("Smooth")], ["reduced", t("Reduced motion")]]),
    choice(settings, "layout", t("Layout"), [["ring", t("Ring")], ["row", t("Row")], ["two-sites", t("Two sites")]]),
    // Buttons say which keys press them.
    toggle(settings, "shortcuts", t("Single-key shortcuts"), rebuild),
    toggle(settings, "stopAtViolation", t("Pause when a property is violated")),
    present(settings),
  ]);
  // What opened it may have been made anew.
  dialog.addEventListener("close", () => {
    if (document.activeElement === document.body) /** @type {HTMLElement | null} */ (document.querySelector("netsplit-header [data-key=display]"))?.focus();
  });
  return dialog;
}

function rebuild() {
  const root = document.querySelector("netsplit-lab");
  if (root instanceof LabRoot) root.rebuild();
}

/** The languages, each in its own. @param {(code: import("./language.js").Lang) => void} choose */
function languages(choose) {
  const options = Object.entries(LANGUAGES).map(([code, name]) => h("option", { value: code, lang: code, selected: code === language() }, name));
  const select = h("select", { onchange: () => choose(/** @type {import("./language.js").Lang} */ (select.value)) }, options);
  return h("label", { class: "field" }, h("span", null, t("Language")), select);
}

/**
 * @param {import("./settings.js").Settings} settings
 * @param {"theme" | "motion" | "layout"} name
 * @param {string} legend
 * @param {[string, string][]} options
 */
function choice(settings, name, legend, options) {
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
          onchange: () => settings.set(name, /** @type {never} */ (value)),
        }),
        label,
      ),
    ),
  );
}

/**
 * @param {import("./settings.js").Settings} settings
 * @param {"shortcuts" | "stopAtViolation"} name
 * @param {string} label
 * @param {() => void} [then]
 */
function toggle(settings, name, label, then = () => {}) {
  const change = () => {
    settings.set(name, input.checked);
    then();
  };
  const input = h("input", { type: "checkbox", checked: settings.values[name], onchange: change });
  return h("label", { class: "toggle" }, input, label);
}

/** Presentation mode lives in the URL and is not stored, so the next visit starts without it. @param {import("./settings.js").Settings} settings */
function present(settings) {
  const input = h("input", { type: "checkbox", checked: settings.values.present, onchange: () => settings.override("present", input.checked) });
  return h("label", { class: "toggle" }, input, t("Presentation mode: larger text, no instructions"));
}
