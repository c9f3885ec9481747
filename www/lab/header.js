// @ts-check
/** `<netsplit-header>`: the title of the open run, and the Scenarios, Share, Display and Help buttons. */
import { isCatalogue } from "./address.js";
import { followCatalogue, openCatalogue } from "./catalogue.js";
import { openDisplay } from "./display.js";
import { h, setText } from "./dom.js";
import { t } from "./language.js";
import { openHelp } from "./help.js";
import { Part } from "./part.js";
import { singleKey } from "./settings.js";
import { openShare } from "./share.js";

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
        h("button", { type: "button", class: "quiet", "aria-keyshortcuts": singleKey("?"), onclick: () => openHelp(this.app) }, t("Help")),
      ),
    );
    const follow = () => isCatalogue(location.hash) && followCatalogue(this.app);
    this.onWindow("popstate", follow);
    // A trace may open while the address is on its way back from the catalogue.
    this.on(["open"], () => this.app.trace || follow());
    this.on(["open"], () => {
      const { scenario, trace } = this.app;
      if (trace) setText(crumb, `${t("Your files")} / ${trace.name}`);
      else if (scenario) setText(crumb, `${scenario.system_name} / ${scenario.title}`);
    });
  }
}
customElements.define("netsplit-header", Header);
