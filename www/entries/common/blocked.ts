/**
 * Replaces the page with an explanation where its modules cannot run: on a disk, in a sandbox without an origin, and in a browser
 * that is too old. Elsewhere it offers to try again if their download fails or stalls. The build inlines this script, because a
 * file would fail too. It may call only what old browsers have.
 */

import { h } from "../../base/dom.ts";
import { STALL_MS } from "../../base/download/attempt.ts";
import { isPublished } from "../../base/published.ts";
import { isSandboxed } from "../../base/sandboxed.ts";
import { isTooOld } from "../../base/too-old.ts";
import { explain, lang, sayTooOld, t } from "./explain.ts";

// A second policy keeps the modules from starting behind the explanation.
if (isTooOld()) document.head.append(h("meta", { "http-equiv": "Content-Security-Policy", content: "script-src 'none'" }));

let failed = false;
addEventListener("error", ({ target }) => (failed ||= target instanceof HTMLScriptElement && target.type === "module"), {
  capture: true,
});
// The document counts as loaded once its modules have run or failed.
let offer: HTMLElement | null = null;
const stall = setTimeout(() => offerRetry(t("The download is slow or has stalled.")), STALL_MS);
addEventListener("DOMContentLoaded", () => {
  clearTimeout(stall);
  offer?.remove();
  if (isTooOld()) sayTooOld();
  else if (location.protocol === "file:" || (failed && isSandboxed())) offerOneFile();
  else if (failed) offerRetry(t("The lab could not be loaded. Check your connection."));
});

/** The lab keeps its first picture, and an embed that of its snippet. */
function offerRetry(problem: string) {
  const button = h("button", { type: "button", onclick: () => location.reload() }, t("Try again"));
  const row = h("div", { class: "download", "data-problem": true, lang }, h("p", { role: "alert" }, problem), button);
  const caption = document.querySelector("netsplit-caption");
  offer = caption ? row : h("main", { class: "blocked" }, row);
  (caption ?? document.body)?.append(offer);
}

function offerOneFile() {
  const copy = new URL(`netsplit.html${location.search}${location.hash}`, location.href);
  if ("embed" in document.documentElement.dataset) copy.searchParams.set("embed", "1");
  const reason =
    location.protocol === "file:"
      ? t("This page needs a web server. From a disk, open the one-file copy instead:")
      : t("This page cannot load in a frame without allow-same-origin. The one-file copy can:");
  const link = isPublished()
    ? h("a", { href: copy.href }, "netsplit.html")
    : t("This development build has no offline copy. Run make build to get one.");
  explain(reason, " ", link);
}
