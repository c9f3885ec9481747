/** The dialog that shows the download of the full module while a scenario or a tool waits for it. */

import { QUIET_MS } from "../app/download.ts";
import { openDialog } from "./dialog.ts";
import { h } from "./dom.ts";
import "./download.ts";
import { t } from "./language.ts";

/** Resolves to null if the reader closes the dialog before the job ends. A short wait shows none. */
export async function waitInDialog<T>(job: Promise<T>): Promise<T | null> {
  let close = () => {};
  let timer = 0;
  const closed = new Promise<null>((done) => {
    const content = (closeDialog: () => void) => {
      close = closeDialog;
      return [
        h("p", null, t("This needs the rest of the lab. Your run stays as it is.")),
        document.createElement("netsplit-download"),
        h("div", { class: "row" }, h("button", { type: "button", onclick: close }, t("Cancel"))),
      ];
    };
    timer = setTimeout(() => openDialog(t("Loading the lab"), content).addEventListener("close", () => done(null)), QUIET_MS);
  });
  try {
    return await Promise.race([job, closed]);
  } finally {
    clearTimeout(timer);
    close();
  }
}
