/**
 * Replaces the page with an explanation where browsers refuse to load its modules: on a disk, and in a sandbox without an
 * origin. The build inlines this script, because a file would be refused too.
 */

import { h } from "../ui/dom.ts";
import { isSandboxed } from "./sandboxed.ts";

/** This module's texts by language. The build fills them in. */
declare const TEXTS: Record<string, Record<string, string>>;

const asked = [new URLSearchParams(location.search).get("lang"), ...navigator.languages].map((each) => each?.split("-")[0] ?? "");
const lang = asked.find((each) => each === "en" || Object.hasOwn(TEXTS, each)) ?? "en";
const t = (english: string) => TEXTS[lang]?.[english] ?? english;

let failed = location.protocol === "file:";
addEventListener("error", ({ target }) => (failed ||= target instanceof HTMLScriptElement && isSandboxed()), { capture: true });
addEventListener("DOMContentLoaded", () => {
  if (!failed) return;
  const copy = new URL(`netsplit.html${location.search}${location.hash}`, location.href);
  if ("embed" in document.documentElement.dataset) copy.searchParams.set("embed", "1");
  const reason =
    location.protocol === "file:"
      ? t("This page needs a web server. From a disk, open the one-file copy instead:")
      : t("This page cannot load in a frame without allow-same-origin. The one-file copy can:");
  const link = h("a", { href: copy.href }, "netsplit.html");
  document.body.replaceChildren(
    h("main", { class: "blocked", lang }, h("h1", null, "Netsplit"), h("p", null, reason, " ", link)),
  );
});
