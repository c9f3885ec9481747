/** `<netsplit-full>`: the "Open in the full lab" link. Opens the run at its cursor in a new window. */

import { addressOf, fullLab } from "../../app/address/embed-options.ts";
import { textOf } from "../../app/address/link.ts";
import { Part } from "../../app/elements/part.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { openTab } from "../../ui/new-tab.ts";

class FullLink extends Part<"run" | "time"> {
  #link = h(
    "a",
    { ...fullLab(location.hash), onclick: (event: MouseEvent) => void this.#open(event) },
    h("span", null, t("Open in the full lab")),
  );

  setUp() {
    this.append(this.#link);
    // During playback the link changes every frame, so build it on demand.
    this.on(["open", "moment", "branches", "look"], () => this.app.run.playing || void this.#write(), { slow: true });
  }

  async #write() {
    const { lab } = this.app;
    const link = lab?.link();
    if (link?.ok) this.#link.href = addressOf(await textOf(link.value));
  }

  async #open(event: MouseEvent) {
    if (!this.app.run.playing) return;
    event.preventDefault();
    this.app.time.pause();
    await this.#write();
    openTab(this.#link.href);
  }
}
customElements.define("netsplit-full", FullLink);
