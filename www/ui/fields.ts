/** Form fields. Text to copy is shown in a field too, in case the browser blocks the clipboard. */

import { h } from "../base/dom.ts";
import { t } from "../base/language.ts";
import { isOnDisk } from "../base/shared-url.ts";

export function field(label: string, control: HTMLElement) {
  return h("label", { class: "field" }, h("span", null, label), control);
}

export function select(name: string, options: [string, string][], chosen?: string) {
  return h(
    "select",
    { name },
    options.map(([value, label]) => h("option", { value, selected: value === chosen }, label)),
  );
}

export function check(name: string, text: string) {
  const input = h("input", { type: "checkbox", name });
  return { input, label: h("label", { class: "toggle" }, input, text) };
}

export function lineToCopy(text: string): HTMLInputElement {
  const input = h("input", { readonly: true, value: text, onfocus: () => input.select() });
  return input;
}

/** Says how to open a link from a copy on a disk, which lacks the lab's address. */
export function linkHint() {
  return h("p", { hidden: !isOnDisk() }, t("This link works in every copy of the lab. Paste it under Course > Open a link."));
}

/**
 * @param input its value is read at the time of copying
 * @param filled resolves when that value is up to date
 */
export function copyable(label: string, input: HTMLInputElement | HTMLTextAreaElement, filled?: () => Promise<void>) {
  const said = h("span", { role: "status" });
  const onclick = async () => {
    await filled?.();
    await copy(input.value, said, input);
  };
  return h(
    "div",
    { class: "copyable" },
    h("label", { class: "field" }, h("span", null, label), input),
    h("button", { type: "button", onclick, "aria-label": t("Copy: {what}", { what: label }) }, t("Copy")),
    said,
  );
}

/** @param input the fallback for manual copying */
export async function copy(text: string, said: HTMLElement, input?: HTMLInputElement | HTMLTextAreaElement) {
  try {
    await navigator.clipboard.writeText(text);
    said.textContent = t("Copied.");
  } catch {
    input?.select();
    said.textContent = input
      ? t("The text is selected. Copy it with the keyboard.")
      : t("This browser blocks copying. Save a file instead.");
  }
}
