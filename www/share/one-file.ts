/** Share > Offline copy: offers `netsplit.html`. */

import { html } from "lit-html";
import { IS_ONE_FILE, pageUrl } from "../app/files.ts";
import { isPublished } from "../app/version.ts";
import { t } from "../ui/language.ts";

export function offlineCopy() {
  const use = t("For slides, put the file next to them and choose it as the source under Embed.");
  return html`
    <h3>${t("Offline copy")}</h3>
    ${
      IS_ONE_FILE
        ? html`<p>${t("You are using the offline copy: this one file holds the whole lab.")} ${use}</p>`
        : isPublished()
          ? html`<p><a href=${pageUrl("netsplit.html").href} download>${t("Download the lab as one file (HTML)")}</a></p>
              <p>${t("It works without a network.")} ${use}</p>`
          : html`<p>${t("This development build has no offline copy. Run make build to get one.")}</p>`
    }`;
}
