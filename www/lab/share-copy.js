// @ts-check
/** Text to copy. It is shown in a field, so that the user can copy it if the browser blocks the clipboard. */
import { h } from "./dom.js";
import { t } from "./language.js";

/** @param {string} text @returns {HTMLInputElement} */
export function lineToCopy(text) {
  const input = h("input", { readonly: true, value: text, onfocus: () => input.select() });
  return input;
}

/** @param {string} label @param {HTMLInputElement | HTMLTextAreaElement} input what it holds when it is copied */
export function copyable(label, input) {
  const said = h("span", { role: "status" });
  return h(
    "div",
    { class: "copyable" },
    h("label", { class: "field" }, h("span", null, label), input),
    h("button", { type: "button", onclick: () => void copy(input.value, said, input), "aria-label": t("Copy: {what}", { what: label }) }, t("Copy")),
    said,
  );
}

/** @param {string} text @param {HTMLElement} said @param {HTMLInputElement | HTMLTextAreaElement} [input] where the user can copy it */
export async function copy(text, said, input) {
  try {
    await navigator.clipboard.writeText(text);
    said.textContent = t("Copied.");
  } catch {
    input?.select();
    said.textContent = input ? t("The text is selected. Copy it with the keyboard.") : t("This browser blocks copying. Save a file instead.");
  }
}
