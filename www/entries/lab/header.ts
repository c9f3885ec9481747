/** `<netsplit-header>`: the systems, the title of the open run, and the Course, Share, Display and Help buttons. */

import { html, nothing, render } from "lit-html";
import { HOME, isCatalogue } from "../../app/address/address.ts";
import { Part } from "../../app/elements/part.ts";
import { placeInWords } from "../../app/progress/path.ts";
import { isPhoneWindow } from "../../app/run/phone.ts";
import { t } from "../../base/language.ts";
import { singleKey } from "../../base/preferences.ts";
import { followCatalogue, openCatalogue } from "../../course/catalog/catalog.ts";
import { listedSystem, shownSystem, tabOfRun } from "../../course/system-tabs/place.ts";
import { shareParts } from "../../share/on-demand.ts";
import { icon } from "../../ui/icons.ts";
import { type Item, openMenu } from "../../ui/menu.ts";
import { button } from "../../ui/templates.ts";
import { dialogs } from "../common/on-demand.ts";
import { systemButton, systemRow } from "./systems.ts";

const crumbOf = (place: string, title: string) => html`<span>${place} /</span> <span>${title}</span>`;

/** The tabs and buttons that a phone's playground has no row for. */
function foldedItems(): Item[] {
  if (!isPhoneWindow() || !document.querySelector("[data-playground]:not(:has(> #lessons))")) return [];
  const folded = document.querySelectorAll<HTMLElement>(
    "netsplit-doors a:not([aria-current]), netsplit-views > :is(.more-views, [aria-expanded]), netsplit-titles:not([hidden]) > button",
  );
  return [...folded].map((control) => ({ label: control.ariaLabel ?? control.textContent ?? "", run: () => control.click() }));
}

class Header extends Part<
  | "settings"
  | "frames"
  | "wasm"
  | "run"
  | "caption"
  | "time"
  | "actions"
  | "walk"
  | "look"
  | "address"
  | "runs"
  | "navigation"
  | "code"
  | "searchLesson"
  | "speak"
> {
  #logo = icon("bolt");

  setUp() {
    this.#draw(null);
    const follow = () => isCatalogue(location.hash) && followCatalogue(this.app);
    this.onWindow("popstate", follow);
    // A trace may open while the navigation back from the catalog is pending.
    this.on(["open"], () => this.app.runs.trace || follow());
    this.on(["open"], () => this.#draw(this.#crumb()));
    this.onWindow("popstate", () => this.#draw(this.#crumb()));
  }

  #draw(crumb: unknown) {
    const share = () => shareParts.use(({ openShare }) => openShare(this.app));
    const display = () => dialogs.use(({ openDisplay }) => openDisplay(this.app));
    const help = () => dialogs.use(({ openHelp }) => openHelp(this.app));
    const showsRun = !listedSystem(this.app);
    const items = [
      { label: t("Course"), run: () => openCatalogue(this.app) },
      { label: t("Share"), run: share, offered: showsRun && this.app.lab !== null },
      { label: t("Display"), run: display },
      { label: t("Help"), run: help },
    ];
    render(
      html`
        <h1>${this.#logo}Netsplit</h1>
        ${systemRow(this.app)}
        <p class="crumb" ?data-featured=${shownSystem(this.app)?.featured && tabOfRun(this.app) === "play"}>${crumb}</p>
        <netsplit-question></netsplit-question>
        <nav aria-label=${t("Lab")}>
          ${systemButton(this.app)}
          ${button(t("Course"), () => openCatalogue(this.app), { class: "quiet" })}
          ${button(t("Share"), share, { class: "quiet", key: "share", hidden: !showsRun })}
          ${button(t("Display"), display, { class: "quiet", key: "display" })}
          <button type="button" class="quiet" aria-keyshortcuts=${singleKey("?") || nothing}
            @click=${help}>${t("Help")}</button>
          <button type="button" class="quiet" data-key="menu" aria-haspopup="menu" aria-label=${t("Menu")}
            @click=${(event: Event) => openMenu("Netsplit", [...foldedItems(), ...items], event.currentTarget as Element)}>${icon("menu")}</button>
        </nav>`,
      this,
    );
  }

  /** Where the open run belongs, and its title. */
  #crumb() {
    const { scenario } = this.app.run;
    const { trace } = this.app.runs;
    if (listedSystem(this.app)) return null;
    if (trace) return crumbOf(t("Your files"), trace.name);
    // A newcomer on the opening page has not entered a track yet.
    if (!scenario || (scenario.id === HOME && document.documentElement.hasAttribute("data-opening"))) return null;
    if (tabOfRun(this.app) === "play") return crumbOf(t("Playground"), shownSystem(this.app)?.name ?? scenario.system_name);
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
