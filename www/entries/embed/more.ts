/** The parts of a small embed that open over the picture: the tray under Controls, the code, and the unfolded story. */

import type { LabRoot } from "../../app/elements/root.ts";
import { h, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { check } from "../../ui/fields.ts";
import { icon } from "../../ui/icons.ts";

/** The time bar's controls that have no room in the foot. */
const TIME_CONTROLS = ".transport > .quiet, netsplit-time > select, .time-more";

export class More {
  /** The row for actions and switches. */
  readonly tools = h("div", { class: "embed-tools" });
  readonly tray = h("div", { class: "embed-tray", id: "tray" }, this.tools);
  readonly button = h(
    "button",
    { type: "button", class: "embed-more", "aria-expanded": "false", "aria-controls": "tray", onclick: () => this.#toggle() },
    icon("more"),
    h("span", null, t("Controls")),
  );
  readonly code = h("button", { type: "button", class: "embed-code", hidden: true, onclick: () => this.#toggleCode() });

  constructor(private readonly root: LabRoot) {
    root.app.on(["open", "panel"], () => setText(this.code, root.app.look.showsCode ? t("Picture") : t("Code")));
    root.addEventListener("keydown", (event) => this.#escape(event));
    root.addEventListener("click", ({ target }) => this.#uncover(target as Element), { capture: true });
  }

  /** Moves controls from their connected parts into the tray. */
  collect(hasTabs: boolean) {
    if (hasTabs) this.tray.append(...this.root.querySelectorAll("netsplit-views [role=tablist]"));
    this.tray.append(this.#pacingSwitch(), h("div", { class: "embed-pace" }, ...this.root.querySelectorAll(TIME_CONTROLS)));
  }

  /** The full lab has this switch under Display. */
  #pacingSwitch() {
    const { app } = this.root;
    const { input, label } = check("pacing", t("Slow down at key events"));
    input.checked = app.settings.values.pacing;
    input.onchange = () => app.settings.override("pacing", input.checked);
    label.hidden = !app.run.traits.isLive;
    app.on(["open"], () => label.toggleAttribute("hidden", !app.run.traits.isLive));
    return label;
  }

  setOpen(isOpen: boolean) {
    this.button.ariaExpanded = String(isOpen);
    this.tray.toggleAttribute("data-open", isOpen);
  }

  get #isOpen() {
    return this.tray.hasAttribute("data-open") && this.button.checkVisibility() && !this.#fold;
  }

  /** The button that folds the story, while the story covers the picture. */
  get #fold() {
    const button = this.root.querySelector<HTMLElement>("[data-unfolded] .unfold");
    return button?.checkVisibility() ? button : null;
  }

  #toggleCode() {
    const { look } = this.root.app;
    if (look.showsCode) look.closeCode();
    else look.openCode();
  }

  #toggle() {
    this.setOpen(!this.#isOpen);
    this.#fold?.click();
    const controls = this.tray.querySelectorAll<HTMLElement>("button:not([tabindex='-1']), select, input:checked");
    [...controls].find((each) => each.checkVisibility())?.focus();
  }

  /** Gives the picture its room back when the run goes on. An ending's explanation stays. */
  #uncover(target: Element) {
    const isCovered = !this.root.querySelector("[data-over]");
    if (isCovered && target.closest("[data-key=step], [data-key=code], .play")) this.#fold?.click();
    if (target.closest("[data-key=step], .story-foot, netsplit-step, netsplit-compare, netsplit-stage")) this.setOpen(false);
  }

  #escape(event: KeyboardEvent) {
    if (event.key !== "Escape" || event.defaultPrevented) return;
    if (this.root.querySelector(":popover-open, dialog[open], :is(netsplit-panel, netsplit-cut-bar):not([hidden])")) return;
    const opener = this.#isOpen ? this.button : this.#fold;
    if (!opener) return;
    opener.click();
    opener.focus();
    event.preventDefault();
  }
}
