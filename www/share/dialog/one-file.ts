/** The Share dialog's parts about `netsplit.html`: its download, and the choice to embed it. */

import { html, render } from "lit-html";
import { IS_ONE_FILE, pageUrl } from "../../base/download/files.ts";
import { t } from "../../base/language.ts";
import { isPublished, ONLY } from "../../base/published.ts";
import { isOnDisk } from "../../base/shared-url.ts";
import { field, select } from "../../ui/fields.ts";

/** A copy may have been renamed. */
const FILE = (IS_ONE_FILE && /[^/]+\.html?$/.exec(location.pathname)?.[0]) || "netsplit.html";

const download = () => html`<a href=${pageUrl(FILE).href} download=${FILE}>${t("Download the lab as one file (HTML)")}</a>`;

export function offlineCopy() {
  if (ONLY) return "";
  const use = t("For slides, put the file next to them and choose it as the source under Embed.");
  const lines = IS_ONE_FILE
    ? [`${t("You are using the offline copy: this one file holds the whole lab.")} ${use}`]
    : isPublished()
      ? [download(), `${t("It works without a network.")} ${use}`]
      : [t("This development build has no offline copy. Run make build to get one.")];
  return html`<h3>${t("Offline copy")}</h3>${lines.map((line) => html`<p>${line}</p>`)}`;
}

/** Share > Embed: whether the snippet names this site, or a copy of the file next to the author's page. */
export function sourceField() {
  const choices: [string, string][] = ONLY ? [] : [["file", t("Offline copy")]];
  if (!isOnDisk()) choices.unshift(["site", t("This site")]);
  const source = select("source", choices, choices[0]?.[0] ?? "");
  const hint = Object.assign(document.createElement("p"), { className: "muted", hidden: source.value !== "file" });
  const advice = t("Put {file} in the same folder as your page or slides.", { file: FILE.replaceAll("%20", " ") });
  render(html`${advice} ${isPublished() ? download() : null}`, hint);
  source.addEventListener("change", () => (hint.hidden = source.value !== "file"));
  return {
    field: field(t("Source#embed"), source),
    hint,
    isSite: () => source.value === "site",
    /** The snippet's address for a URL of this site's lab or embed. */
    address(href: string, page: "lab" | "embed") {
      if (source.value !== "file") return href;
      const { search, hash } = new URL(href);
      const query = page === "embed" && !IS_ONE_FILE ? `?embed=1${search.replace("?", "&")}` : search;
      return FILE + query + hash;
    },
  };
}
