/** Offers a reload when a new version of the page is published. */

import { h } from "../../base/dom.ts";
import { filesOf, moduleOf } from "../../base/download/modules.ts";
import { t } from "../../base/language.ts";

const versionOf = (page: Document) => page.querySelector("meta[name=version]")?.getAttribute("content") ?? null;

export const ownVersion = () => versionOf(document);

/** Compares this page's version with that of the HTML that a reload would get. */
export async function isOutdated() {
  const own = ownVersion();
  // The one-file copy has no version, and makes no requests.
  if (own === null) return false;
  try {
    const answer = await fetch(location.pathname, { cache: "no-cache" });
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    const now = versionOf(page) ?? own;
    return now !== own;
  } catch {
    return false;
  }
}

/** Offers a reload if there is a new version. */
export async function offerNewVersion() {
  if (!(await isOutdated())) return;
  // A failed download in a dialog may be due to the new version.
  const place = document.querySelector("dialog .download[data-problem]") ?? document.querySelector("netsplit-caption");
  if (place?.parentElement?.querySelector(":scope > .new-version")) return;
  const text = h("p", { role: "status" });
  const button = h("button", { type: "button", onclick: () => void reload() }, t("Reload"));
  place?.before(h("div", { class: "new-version" }, text, button));
  // Set the text after insertion, so that screen readers announce it.
  requestAnimationFrame(() => (text.textContent = t("A new version of this page is available.")));
}

/** The wasm and its glue have no hash in their names, so refresh the cached copies first. */
export async function reload() {
  const fetched = [...new Set([null, await moduleOf(location.hash)])]
    .flatMap((module) => Object.values(filesOf(module)))
    .map(async (name) => (await fetch(new URL(name, document.baseURI), { cache: "reload" })).arrayBuffer());
  await Promise.allSettled(fetched);
  location.reload();
}
