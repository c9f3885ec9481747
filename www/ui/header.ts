/** `<netsplit-header>`: the title of the open run, and the Scenarios, Share, Display and Help buttons. */

import { isCatalogue } from "../app/address.ts";
import { singleKey } from "../app/preferences.ts";
import { followCatalogue, openCatalogue } from "../catalogue/catalogue.ts";
import { openShare } from "../share/share.ts";
import { openDisplay } from "./display.ts";
import { h, setText } from "./dom.ts";
import { openHelp } from "./help.ts";
import { t } from "./language.ts";
import { Part } from "./part.ts";

class Header extends Part {
  setUp() {
    const crumb = h("p", { class: "crumb" });
    this.append(
      h("h1", null, "Netsplit"),
      crumb,
      h(
        "nav",
        { "aria-label": t("Lab") },
        h("button", { type: "button", class: "quiet", onclick: () => openCatalogue(this.app) }, t("Scenarios")),
        h("button", { type: "button", class: "quiet", key: "share", onclick: () => void openShare(this.app) }, t("Share")),
        h("button", { type: "button", class: "quiet", key: "display", onclick: () => openDisplay(this.app) }, t("Display")),
        h(
          "button",
          { type: "button", class: "quiet", "aria-keyshortcuts": singleKey("?"), onclick: () => openHelp(this.app) },
          t("Help"),
        ),
      ),
    );
    const follow = () => isCatalogue(location.hash) && followCatalogue(this.app);
    this.onWindow("popstate", follow);
    // A trace may open while the address is on its way back from the catalogue.
    this.on(["open"], () => this.app.runs.trace || follow());
    this.on(["open"], () => {
      const { scenario } = this.app.run;
      const { trace } = this.app.runs;
      if (trace) setText(crumb, `${t("Your files")} / ${trace.name}`);
      else if (scenario) setText(crumb, `${scenario.system_name} / ${scenario.title}`);
    });
  }
}
customElements.define("netsplit-header", Header);
