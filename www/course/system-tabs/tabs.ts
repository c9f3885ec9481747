/** `<netsplit-doors>`: the tabs Playground, How it works and Lessons of the system on screen. Each is a link with an address. */

import { html, nothing, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import { linkTo, linkToLessons } from "../../app/address/address.ts";
import { Part } from "../../app/elements/part.ts";
import { t } from "../../base/language.ts";
import { moveInRow, moveTabStop } from "../../ui/one-tab-stop.ts";
import { isForBrowser } from "../catalog/catalog.ts";
import { focusLinkedRun, focusOpenRun } from "../run-focus.ts";
import { listedSystem, type SystemTab, shownSystem, systemOfRun, tabOfRun } from "./place.ts";

class Tabs extends Part<"settings" | "wasm" | "run" | "address" | "runs"> {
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
          <div role="toolbar" @keydown=${moveInRow} @focusin=${moveTabStop}>
            ${this.#runTab("play", t("Playground"), system.id)}
            ${system.walkthrough && this.#runTab("walkthrough", t("How it works"), system.walkthrough)}
            ${this.#tab("lessons", t("Lessons"), linkToLessons(system.system))}
          </div>
        </nav>`,
      this,
    );
  }

  #tab(tab: SystemTab, label: string, href: string, click?: (event: MouseEvent) => void) {
    const current = listedSystem(this.app) ? "lessons" : tabOfRun(this.app);
    const isTabStop = tab === (current ?? "lessons");
    return html`<a href=${href} tabindex=${live(isTabStop ? 0 : -1)} aria-current=${tab === current ? "true" : nothing}
      @click=${click}>${label}</a>`;
  }

  #runTab(tab: SystemTab, label: string, id: string) {
    const { app } = this;
    const holdsRun = shownSystem(app) === systemOfRun(app) && tabOfRun(app) === tab;
    const isListed = listedSystem(app) !== undefined;
    // From the list of lessons, the tab of the open run returns to that run as the reader left it.
    const target = (holdsRun && isListed && app.address.opened.slice(1)) || id;
    // The current tab does not start its run over, but it does lead out of a broken or former walkthrough.
    const isOther = tab === "walkthrough" && (app.run.playground !== null || app.run.scenario?.id !== id);
    const stays = holdsRun && !isListed && !isOther;
    return this.#tab(tab, label, linkTo(target), (event) => {
      if (isForBrowser(event)) return;
      // The arrow keys then step through the run, and not through the tabs.
      if (!stays) return focusLinkedRun(app, `#${target}`);
      event.preventDefault();
      void focusOpenRun(app);
    });
  }
}
customElements.define("netsplit-doors", Tabs);
