/** `<netsplit-full>`: "Open in the full lab": the same run, where it stands, in a window of its own. */

import { textOf } from "../app/link.ts";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { addressOf, fullLab } from "./options.ts";

class FullLink extends Part {
  #link = h(
    "a",
    { ...fullLab(location.hash), onclick: (event: MouseEvent) => void this.#open(event) },
    h("span", null, t("Open in the full lab")),
  );

  setUp() {
    this.append(this.#link);
    // While it plays the link would be another with every frame: it is made when it is wanted.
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
    window.open(this.#link.href, "_blank", "noopener");
  }
}
customElements.define("netsplit-full", FullLink);
