/** `<netsplit-doors>`: the tabs How it works, Lessons and Play of the system on screen. Each is a link with an address. */

import { html, nothing, render } from "lit-html";
import { linkTo, linkToLessons } from "../app/address.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { type Door, doorOfRun, listedSystem, shownSystem, systemOfRun } from "./place.ts";

class Doors extends Part {
  setUp() {
    this.on(["open", "settings"], () => this.#draw());
    this.onWindow("popstate", () => this.#draw());
  }

  #draw() {
    const { app } = this;
    const system = shownSystem(app);
    // The row keeps its room while the lab loads.
    this.hidden = app.settings.values.present || (!system && app.run.system !== null);
    if (!system) return;
    render(
      html`
        <nav aria-label=${system.name}>
          ${system.walkthrough && this.#runTab("walkthrough", t("How it works"), system.walkthrough)}
          <a href=${linkToLessons(system.system)} aria-current=${this.#current("lessons")}>${t("Lessons")}</a>
          ${this.#runTab("play", t("Play#tab"), system.id)}
        </nav>`,
      this,
    );
  }

  #current(door: Door) {
    const current = listedSystem(this.app) ? "lessons" : doorOfRun(this.app);
    return door === current ? "true" : nothing;
  }

  #runTab(door: Door, label: string, id: string) {
    const { app } = this;
    // From the list of lessons, the tab of the open run returns to that run as the reader left it.
    const resumes = listedSystem(app) === systemOfRun(app) && doorOfRun(app) === door;
    const target = (resumes && app.address.opened.slice(1)) || id;
    return html`<a href=${linkTo(target)} aria-current=${this.#current(door)}>${label}</a>`;
  }
}
customElements.define("netsplit-doors", Doors);
