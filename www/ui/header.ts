/** `<netsplit-header>`: the playgrounds, the title of the open run, and the Scenarios, Share, Display and Help buttons. */

import { html, nothing, render } from "lit-html";
import { isCatalogue } from "../app/address.ts";
import { withParts } from "../app/on-demand.ts";
import { singleKey } from "../app/preferences.ts";
import { followCatalogue, openCatalogue } from "../catalogue/catalogue.ts";
import { placeInWords } from "../course/path.ts";
import { t } from "./language.ts";
import { Part } from "./part.ts";
import { playgroundButton, playgroundRow, shownPlayground } from "./play-with.ts";
import { button } from "./templates.ts";

const crumbOf = (place: string, title: string) => html`<span>${place} /</span> <span>${title}</span>`;

class Header extends Part {
  setUp() {
    this.#draw(null);
    const follow = () => isCatalogue(location.hash) && followCatalogue(this.app);
    this.onWindow("popstate", follow);
    // A trace may open while the navigation back from the catalog is pending.
    this.on(["open"], () => this.app.runs.trace || follow());
    this.on(["open"], () => this.#draw(this.#crumb()));
  }

  #draw(crumb: unknown) {
    const open = (dialog: "openShare" | "openDisplay" | "openHelp") => () => withParts((parts) => parts[dialog](this.app));
    render(
      html`
        <h1>Netsplit</h1>
        ${playgroundRow(this.app)}
        <p class="crumb" ?data-featured=${shownPlayground(this.app)?.featured}>${crumb}</p>
        <netsplit-question></netsplit-question>
        <nav aria-label=${t("Lab")}>
          ${playgroundButton(this.app)}
          ${button(t("Scenarios"), () => openCatalogue(this.app), { class: "quiet" })}
          ${button(t("Share"), open("openShare"), { class: "quiet", key: "share" })}
          ${button(t("Display"), open("openDisplay"), { class: "quiet", key: "display" })}
          <button type="button" class="quiet" aria-keyshortcuts=${singleKey("?") || nothing}
            @click=${open("openHelp")}>${t("Help")}</button>
        </nav>`,
      this,
    );
  }

  /** Where the open run belongs, and its title. */
  #crumb() {
    const { scenario, playground } = this.app.run;
    const { trace } = this.app.runs;
    if (trace) return crumbOf(t("Your files"), trace.name);
    if (!scenario) return null;
    if (playground) return crumbOf(t("Playground"), shownPlayground(this.app)?.name ?? scenario.system_name);
    return crumbOf(placeInWords(this.app) ?? this.#kind ?? scenario.system_name, scenario.title);
  }

  /** What a scenario outside a track is, unless it is an ordinary one. */
  get #kind() {
    const { lab } = this.app;
    if (this.app.run.kind.name === "challenge") return t("Challenge");
    if (this.app.run.kind.name === "exercise") return t("Exercise");
    return lab?.lessonParts()?.incident ? t("Incident") : null;
  }
}
customElements.define("netsplit-header", Header);
