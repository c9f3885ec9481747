// @ts-check
/** `<netsplit-actions>`: the toolbar for injecting and repairing faults. */
import { startCut } from "./cutting.js";
import { h, redraw } from "./dom.js";
import { t } from "./language.js";
import { openCrash, openRestart } from "./node-actions.js";
import { Part } from "./part.js";
import { openRequest } from "./request.js";
import { singleKey } from "./settings.js";

class Actions extends Part {
  /** The one that Tab comes to; arrows lead to the others, as in every toolbar. */
  #stop = "crash";

  setUp() {
    this.addEventListener("focusin", ({ target }) => this.#stopAt(/** @type {HTMLElement} */ (target)));
    this.addEventListener("keydown", (event) => this.#key(event));
    this.on(["open", "moment", "mode"], () => this.#draw(), { slow: true });
    this.#draw();
  }

  #draw() {
    const { lab, cut } = this.app;
    this.classList.toggle("away", cut !== null);
    // Before there is a lab, it is offered what every run begins with: see `early.js`.
    const { cut: hurt, down: fallen } = lab?.census() ?? { cut: false, down: 0 };
    const down = fallen > 0;
    const focused = this.contains(document.activeElement);
    redraw(this, [hurt, down], () => [
      this.#button("crash", t("Crash…"), (at) => openCrash(this.app, at)),
      this.#button("cut", t("Partition…"), () => startCut(this.app)),
      this.#button("request", t("Send a request…"), () => openRequest(this.app), "c"),
      this.#button("faults", t("More faults"), () => this.app.openPanel("faults")),
      hurt && this.#button("heal", t("Heal the network"), () => void this.app.act({ heal: [] })),
      down && this.#button("restart", t("Restart…"), (at) => openRestart(this.app, at)),
    ]);
    this.#stopAt(this.#buttons.find((button) => button.dataset.key === this.#stop) ?? this.#buttons[0]);
    // Repairing the last fault removes its button, so keep the focus in the toolbar.
    if (focused && !this.contains(document.activeElement)) this.#buttons.find((button) => button.tabIndex === 0)?.focus();
  }

  get #buttons() {
    return [...this.querySelectorAll("button")];
  }

  /** @param {HTMLElement | undefined} button */
  #stopAt(button) {
    this.#stop = button?.dataset.key ?? this.#stop;
    for (const each of this.#buttons) each.tabIndex = each === button ? 0 : -1;
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const buttons = this.#buttons;
    const at = buttons.findIndex((button) => button === event.target);
    const to = { ArrowRight: (at + 1) % buttons.length, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
    if (to === undefined) return;
    buttons.at(to)?.focus();
    event.preventDefault();
  }

  /** @param {string} key @param {string} label @param {(at: HTMLElement) => void} run @param {string} [shortcut] */
  #button(key, label, run, shortcut) {
    const button = h("button", { type: "button", key, "aria-keyshortcuts": shortcut && singleKey(shortcut), onclick: () => run(button) }, label);
    return button;
  }
}
customElements.define("netsplit-actions", Actions);
