/** `<netsplit-panel>`: details, one tab at a time. */

import { html, render } from "lit-html";
import { Part } from "../../app/elements/part.ts";
import { type Tab, tellsAnswers } from "../../app/run/look.ts";
import { focusNear } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { icon } from "../../ui/icons.ts";
import { fragment } from "../../ui/templates.ts";
import { hasFaultsTab } from "../../views/actions/fault-offers.ts";
import { algorithm } from "../../views/on-demand.ts";
import { panelParts } from "../on-demand.ts";
import { showStageAbove } from "./sheet.ts";
import "../../views/two-runs/switch.ts";

const readingTabs: () => [Tab, string][] = () => [
  ["inspect", t("Inspect")],
  ["events", t("Events")],
  ["properties", t("Checks")],
];
const commonTabs: () => [Tab, string][] = () => [...readingTabs(), ["faults", t("Faults")], ["settings", t("Settings#tab")]];

class Panel extends Part<"run" | "look" | "runs"> {
  #tabs = Object.assign(document.createElement("div"), { role: "tablist", ariaLabel: t("Details") });
  #body = Object.assign(document.createElement("div"), {
    className: "panel-body",
    role: "tabpanel",
    id: "panel-body",
    tabIndex: 0,
  });
  /** The element that the body holds, and its run. */
  #shown: string | null = null;
  /** The element that had the focus before the panel opened. */
  #back: Element | null = null;
  #windowWidth = innerWidth;

  setUp() {
    this.hidden = true;
    // The hidden heading keeps the outline complete where the story is not shown.
    render(
      html`
        <h2 class="hidden">${t("Details")}</h2>
        <div class="panel-head">
          ${this.#tabs}
          <button type="button" class="quiet" aria-label=${t("Close the details")}
            @click=${() => this.app.look.openPanel(null)}>${icon("close")}</button>
        </div>
        <netsplit-run-switch></netsplit-run-switch>
        ${this.#body}`,
      this,
    );
    this.#tabs.addEventListener("keydown", (event) => this.#key(event));
    this.on(["open", "panel"], () => this.#draw());
    this.onWindow("resize", () => this.#followRotation());
    this.on(["moment"], () => !this.hidden && this.#names().length !== this.#tabs.childElementCount && this.#draw(), {
      slow: true,
    });
  }

  /** A rotation resets the page's scroll position. A change of the height alone comes from a keyboard or the browser's bars. */
  #followRotation() {
    if (this.#windowWidth === innerWidth) return;
    this.#windowWidth = innerWidth;
    if (!this.hidden && !this.closest("[data-embed]")) showStageAbove(this);
  }

  /** The Messages tab exists during delivery by hand, and stays while it is open. */
  #names(): [Tab, string][] {
    if (!this.app.run.traits.allowsActions) return [...this.#algorithmTab(), ...readingTabs()];
    const byHand = this.app.lab?.byHand();
    const tabs = [...this.#algorithmTab(), ...commonTabs().filter(([id]) => this.#offers(id))];
    return byHand || (byHand === false && this.app.look.tab === "messages") ? [["messages", t("Messages")], ...tabs] : tabs;
  }

  /** A program has no pseudocode, so the tab has only an event's cause. An imported trace has neither. */
  #algorithmTab(): [Tab, string][] {
    if (this.app.runs.trace) return [];
    return [["algorithm", this.app.lab?.hasAlgorithm() === false ? t("Cause") : t("Algorithm")]];
  }

  #offers(tab: Tab) {
    const { run, look } = this.app;
    if (tab === "faults") return hasFaultsTab(this.app);
    // A playground has the settings in its setup.
    return tab !== "settings" || !run.hasSetup || look.tab === tab || this.closest("[data-embed]") !== null;
  }

  #draw() {
    const { look } = this.app;
    if (look.tab && this.app.lab && !this.#names().some(([id]) => id === look.tab)) look.tab = look.lastTab = "events";
    const { tab } = look;
    const opened = this.hidden && tab !== null;
    if (opened) this.#back = document.activeElement;
    const hadFocus = this.contains(document.activeElement);
    this.hidden = tab === null;
    if (tab === null) {
      this.#shown = null;
      this.#body.replaceChildren();
      // The opening button may have been rebuilt.
      if (hadFocus && this.#back instanceof HTMLElement && this.#back.isConnected) this.#back.focus();
      else if (hadFocus) focusNear(this);
      render(null, this.#tabs);
      return;
    }
    const tabButton = ([id, name]: [Tab, string]) => html`
      <button type="button" role="tab" id="tab-${id}" aria-selected=${id === tab} aria-controls="panel-body"
        tabindex=${id === tab ? 0 : -1} @click=${() => this.app.look.openPanel(id)}>${name}</button>`;
    render(this.#names().map(tabButton), this.#tabs);
    this.#body.setAttribute("aria-labelledby", `tab-${tab}`);
    this.#body.dataset.tab = tab;
    this.#show(tab);
    if (!opened) return;
    if (look.tabFocus) document.getElementById(`tab-${tab}`)?.focus();
    // A rebuilt panel opens again, and must leave the focus where it is.
    look.tabFocus = false;
    showStageAbove(this);
  }

  #show(tab: Tab) {
    if (this.app.look.hidesAnswers && tellsAnswers(tab) && !this.app.runs.trace) {
      this.#shown = null;
      return this.#body.replaceChildren(fragment(html`<p>${t('To see this tab, turn off "Hide the answers".')}</p>`));
    }
    const foreign =
      this.app.runs.trace &&
      (["inspect", "events", "properties"].includes(tab) ? `netsplit-foreign-${tab}` : "netsplit-foreign-none");
    const element = foreign ?? `netsplit-${tab}`;
    // The list of events has both runs of a pair, and the algorithm follows the focus itself.
    const shown = tab === "events" || tab === "algorithm" ? element : `${element} ${this.app.run.focus}`;
    if (this.#shown === shown) return;
    this.#shown = shown;
    this.#body.scrollTop = 0;
    const content = document.createElement(element);
    this.#body.replaceChildren(content);
    if (!content.matches(":defined")) {
      const note = Object.assign(document.createElement("p"), { role: "status", textContent: t("Loading…") });
      this.#body.append(note);
      void (tab === "algorithm" ? algorithm : panelParts).use(() => note.remove());
    }
  }

  #key(event: KeyboardEvent) {
    const tabs = this.#names();
    const at = tabs.findIndex(([id]) => id === this.app.look.tab);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
    if (to === undefined) return;
    const next = tabs.at(to % tabs.length)?.[0];
    if (!next) return;
    this.app.look.openPanel(next);
    this.#draw();
    document.getElementById(`tab-${next}`)?.focus();
    event.preventDefault();
  }
}
customElements.define("netsplit-panel", Panel);
