/** `<netsplit-header>`: the title of the open run, and the Scenarios, Share, Display and Help buttons. */

import { html, nothing, render } from "lit-html";
import { isCatalogue } from "../app/address.ts";
import { singleKey } from "../app/preferences.ts";
import { followCatalogue, openCatalogue } from "../catalogue/catalogue.ts";
import type { ScenarioText } from "../netsplit.js";
import { openShare } from "../share/share.ts";
import { openDisplay } from "./display.ts";
import { h, setText } from "./dom.ts";
import { openHelp } from "./help.ts";
import { t } from "./language.ts";
import { Part } from "./part.ts";
import { button } from "./templates.ts";

class Header extends Part {
  setUp() {
    const crumb = h("p", { class: "crumb" });
    render(
      html`
        <h1>Netsplit</h1>
        ${crumb}
        <netsplit-question></netsplit-question>
        <nav aria-label=${t("Lab")}>
          ${button(t("Scenarios"), () => openCatalogue(this.app), { class: "quiet" })}
          ${button(t("Share"), () => openShare(this.app), { class: "quiet", key: "share" })}
          ${button(t("Display"), () => openDisplay(this.app), { class: "quiet", key: "display" })}
          <button type="button" class="quiet" aria-keyshortcuts=${singleKey("?") || nothing}
            @click=${() => openHelp(this.app)}>${t("Help")}</button>
        </nav>`,
      this,
    );
    const follow = () => isCatalogue(location.hash) && followCatalogue(this.app);
    this.onWindow("popstate", follow);
    // A trace may open while the navigation back from the catalog is pending.
    this.on(["open"], () => this.app.runs.trace || follow());
    this.on(["open"], () => {
      const { scenario } = this.app.run;
      const { trace } = this.app.runs;
      if (trace) setText(crumb, `${t("Your files")} / ${trace.name}`);
      else if (scenario) setText(crumb, `${this.#place(scenario)} / ${scenario.title}`);
    });
  }

  /** The system's name and, for a lesson, its position in its track. */
  #place({ id, system_name }: ScenarioText) {
    const { core, catalogue } = this.app.wasm;
    const track = core?.shelves()?.find(({ scenarios }) => scenarios.includes(id))?.scenarios ?? [];
    const lessons = catalogue.filter((card) => card.kind === "lesson" && track.includes(card.id));
    const n = lessons.find((card) => card.id === id)?.lesson;
    return n ? t("{system}, lesson {n} of {all}", { system: system_name, n, all: lessons.length }) : system_name;
  }
}
customElements.define("netsplit-header", Header);
