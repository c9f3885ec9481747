/** A tab that was open before a new version of the page was published says so, and offers it. */

import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";

const versionOf = (page: Document) => page.querySelector("meta[name=version]")?.getAttribute("content") ?? null;

/** Whether the site has another version of this page by now: its HTML says which it is. */
export async function isOutdated() {
  const own = versionOf(document);
  try {
    const answer = await fetch(location.pathname, { cache: "no-cache" });
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    const now = versionOf(page) ?? own;
    return now !== own;
  } catch {
    return false;
  }
}

/** Checks for a new version whenever the user returns to the tab. */
export function followVersion() {
  document.addEventListener("visibilitychange", async () => {
    if (document.hidden || !(await isOutdated()) || document.querySelector(".new-version")) return;
    const text = h("p", { role: "status" });
    const button = h("button", { type: "button", onclick: () => void reload() }, t("Reload"));
    document.querySelector("netsplit-caption")?.before(h("div", { class: "new-version" }, text, button));
    // Said once it stands in the page: then it is heard, too.
    requestAnimationFrame(() => (text.textContent = t("A new version of this page is available.")));
  });
}

/** Two files have the same names in every version: a browser that keeps them would put the old lab into the new page. */
export async function reload() {
  const fetched = ["netsplit.js", "netsplit_bg.wasm"].map(async (name) =>
    (await fetch(new URL(name, document.baseURI), { cache: "reload" })).arrayBuffer(),
  );
  await Promise.allSettled(fetched);
  location.reload();
}
