/**
 * `<netsplit-playground>`: what clients get, the famous failures and, folded, the board of faults and the setup of a new run. Where the
 * window has no room for a column, it shows only the first of them, and a button unfolds the rest. A phone has the famous
 * failures under a button of their own.
 */

import { followSheet } from "../../app/address/back-button.ts";
import { Part } from "../../app/elements/part.ts";
import { isPhoneWindow } from "../../app/run/phone.ts";
import { h, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";
import { icon } from "../../ui/icons.ts";
import { givenForm, loadPhoneStyles } from "../on-demand.ts";
import { FamousFailures } from "./famous-failures.ts";
import { reopen } from "./take-over.ts";
import "../fault-board/board.ts";
import "./service.ts";
import "./setup.ts";
import "./welcome.ts";

/** The windows without room for a column. */
const NARROW = "(width < 960px), (height < 500px)";

class Playground extends Part<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "walk" | "look" | "runs" | "navigation" | "searchLesson"
> {
  #heading = h("h2", { class: "hidden", id: "play-heading", tabindex: -1 });
  #toggle = h(
    "button",
    { type: "button", class: "play-toggle", "aria-controls": "play-controls", onclick: () => this.#unfold(!this.#isUnfolded) },
    t("Faults"),
  );
  #return = h("button", { type: "button", class: "play-return", onclick: () => this.app.walk.back() });
  #famousFailures = new FamousFailures();
  #failuresButton = h(
    "button",
    { type: "button", class: "failures-button", popovertarget: "failure-list" },
    icon("play"),
    t("Famous failures"),
  );
  #board: HTMLDetailsElement = h(
    "details",
    { class: "all-faults" },
    h("summary", { onclick: () => requestFrame(() => this.#board.scrollIntoView({ block: "nearest" })) }, t("All faults")),
    document.createElement("netsplit-board"),
  );
  #givenForm = document.createElement("netsplit-given");
  #controls = h(
    "div",
    { class: "play-controls", id: "play-controls" },
    this.#famousFailures,
    this.#board,
    document.createElement("netsplit-setup"),
  );

  setUp() {
    const { app } = this;
    app.walk.reopen = () => reopen(app);
    this.setAttribute("aria-labelledby", this.#heading.id);
    this.#famousFailures.id = "failure-list";
    const parts = [this.#failuresButton, this.#famousFailures.banner, this.#return, document.createElement("netsplit-service")];
    const head = h("div", { class: "play-head" }, parts, this.#toggle);
    if (!this.closest("[data-embed]")) head.prepend(document.createElement("netsplit-welcome"));
    this.append(this.#heading, head, this.#controls);
    this.#unfold(false);
    this.addEventListener("keydown", (event) => this.#foldOnEscape(event));
    this.#famousFailures.addEventListener("needs-picture", () => this.#foldForPicture());
    this.on(["open"], () => this.#opened());
    this.on(["panel", "mode"], () => this.#makeRoom());
    this.on(["settings"], () => this.#chooseLayout());
    this.onWindow("resize", () => this.#chooseLayout());
    this.#opened();
    this.#chooseLayout();
  }

  #chooseLayout() {
    const isSmall = this.closest("[data-embed]") !== null || matchMedia(NARROW).matches;
    const isStrip = isSmall || this.app.settings.values.present;
    this.toggleAttribute("data-strip", isStrip);
    if (!isStrip) this.#unfold(false);
    this.#placeFamousFailures();
  }

  #placeFamousFailures() {
    const isPhone = isPhoneWindow();
    if (isPhone === this.hasAttribute("data-phone")) return;
    this.toggleAttribute("data-phone", isPhone);
    void loadPhoneStyles();
    this.#famousFailures.popover = isPhone ? "auto" : null;
    if (isPhone) this.#failuresButton.after(this.#famousFailures);
    else this.#board.before(this.#famousFailures);
    // Without the list, the board is what Faults is opened for.
    if (isPhone) this.#board.open = true;
  }

  /** A famous failure gets the whole picture. The banner has its question, its result and its remedy. */
  #foldForPicture() {
    if (this.#famousFailures.popover) this.#famousFailures.togglePopover(false);
    if (!this.#isUnfolded) return;
    this.#unfold(false);
    this.#toggle.focus();
  }

  #opened() {
    setText(this.#heading, t("Playground: {system}", { system: this.app.run.system?.name ?? "" }));
    const stop = this.app.run.playground?.from_stop ?? null;
    this.#return.hidden = stop === null;
    this.#return.title = t("Return to stop {n}", { n: (stop ?? 0) + 1 });
    setText(this.#return, this.#return.title);
    // An embed without actions has no toolbar, and so no board either.
    const hasActions = document.querySelector("netsplit-actions") !== null;
    this.#toggle.hidden = !hasActions;
    this.#controls.hidden = !hasActions;
    this.#failuresButton.hidden = !this.app.run.playground?.famous_failures.length || !this.app.run.limits.isFree;
    // Limits leave out the famous failures and the setup, so only the board is left.
    if (!this.app.run.limits.isFree) this.#board.open = true;
    this.#offerGivenForm();
  }

  #offerGivenForm() {
    const { given, limits } = this.app.run;
    const isOffered = given !== null && limits.isFree;
    setText(this.#toggle, isOffered ? t("Setup") : t("Faults"));
    if (!isOffered) this.#givenForm.remove();
    if (!isOffered || this.#givenForm.isConnected) return;
    this.#controls.prepend(this.#givenForm);
    void givenForm.need();
  }

  get #isUnfolded() {
    return this.hasAttribute("data-open");
  }

  #unfold(isUnfolded: boolean) {
    followSheet("faults", isUnfolded && matchMedia(NARROW).matches ? () => this.#unfold(false) : null);
    const { look } = this.app;
    if (isUnfolded && look.tab) look.openPanel(null);
    if (isUnfolded && look.cut) look.endCut();
    this.toggleAttribute("data-open", isUnfolded);
    this.#toggle.setAttribute("aria-expanded", String(isUnfolded));
  }

  /** The Details panel and the partition editor need the same room as the unfolded controls. */
  #makeRoom() {
    const { look } = this.app;
    if (look.tab || look.cut) this.#unfold(false);
  }

  #foldOnEscape(event: KeyboardEvent) {
    if (event.key !== "Escape" || !this.#isUnfolded) return;
    event.preventDefault();
    this.#unfold(false);
    this.#toggle.focus();
  }
}
customElements.define("netsplit-playground", Playground);
