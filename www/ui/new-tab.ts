/** Opens a new tab from a frame whose sandbox may forbid that. */

import { h } from "../base/dom.ts";
import { t } from "../base/language.ts";
import { isSandboxed } from "../base/sandboxed.ts";
import { sharedUrl } from "../base/shared-url.ts";

export function openTab(href: string) {
  if (!isSandboxed()) return void window.open(href, "_blank", "noopener");
  // With `noopener` the result would always be null. A sandboxed frame may not open files, even if it may open tabs.
  if (href.startsWith("file:") || !window.open(href, "_blank")) showAddress(href);
}

/** A plain dialog, because an embed's poster has neither the lab nor its styles. */
function showAddress(href: string) {
  const isFile = !href.startsWith("http");
  const advice = isFile
    ? t("This frame is not allowed to open a new tab. Open the lab's file yourself, and add this text to its address.")
    : t("This frame is not allowed to open a new tab. Copy the address and open it yourself.");
  const value = isFile ? sharedUrl(href) : href;
  const address = h("input", { readonly: true, value, size: 24, "aria-label": t("Link"), onfocus: () => address.select() });
  const dialog = h(
    "dialog",
    { "aria-label": t("Link"), onclose: () => dialog.remove() },
    h(
      "div",
      { class: "dialog-body" },
      h("p", null, advice),
      h("p", { class: "row" }, address, " ", h("button", { type: "button", onclick: () => dialog.close() }, t("Close"))),
    ),
  );
  document.body.append(dialog);
  dialog.showModal();
}
