/** The dialog that shows the download of a module while a scenario or a tool waits for it. */

import { h } from "../../base/dom.ts";
import { type Download, QUIET_MS } from "../../base/download/download.ts";
import { keepOffline } from "../wasm/offline.ts";
import { offerNewVersion } from "../wasm/version.ts";
import { openDialog } from "./dialog.ts";
import "./download-status.ts";
import { t } from "../../base/language.ts";

/** Resolves to null if the reader closes the dialog before the job ends. A short wait shows none. */
export async function waitInDialog<T>(job: Promise<T>, download: Download): Promise<T | null> {
  let close = () => {};
  let timer = 0;
  const closed = new Promise<null>((done) => {
    const content = (closeDialog: () => void) => {
      close = closeDialog;
      return [
        h("p", null, t("The rest of the lab has not arrived yet. Cancel to return to your run.")),
        document.createElement("netsplit-download"),
        h("div", { class: "row" }, h("button", { type: "button", onclick: close }, t("Cancel"))),
      ];
    };
    timer = setTimeout(async () => {
      openDialog(t("Loading the lab"), content, { isAddressed: true }).addEventListener("close", () => done(null));
      if (!download.hasFailed) await download.failure();
      // The host may have a newer version by now, whose module does not fit this page.
      await keepOffline();
      await offerNewVersion();
    }, QUIET_MS);
  });
  try {
    return await Promise.race([job, closed]);
  } finally {
    clearTimeout(timer);
    close();
  }
}
