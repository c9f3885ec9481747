/** `<netsplit-download>`: how much of the wasm has arrived, and a button to try again after a failure or a stall. */

import { focusNear, h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { progressIn } from "../../ui/download-bar.ts";
import { Part } from "./part.ts";

class DownloadStatus extends Part<"wasm"> {
  setUp() {
    const { download } = this.app.wasm;
    const show = progressIn(this);
    const retry = h("button", { type: "button", onclick: () => download.retry() }, t("Try again"));
    const draw = () => {
      show(download.progress);
      if (download.progress?.problem) {
        if (!retry.isConnected) this.append(retry);
        if (download.hasFailed && document.activeElement === document.body) retry.focus();
        return;
      }
      const hadFocus = document.activeElement === retry;
      retry.remove();
      if (hadFocus) focusNear(this.parentElement ?? this);
    };
    this.whileConnected(() => {
      download.addEventListener("change", draw);
      return () => download.removeEventListener("change", draw);
    });
    draw();
  }
}
customElements.define("netsplit-download", DownloadStatus);
