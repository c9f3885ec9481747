/** The place of the task: its tab, or beside the code. There it covers the picture, or in a narrow window shares the workbench. */

import type { Parts } from "../../app/app.ts";
import { h, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";

type App = Parts<"run" | "time" | "look" | "code">;

/** Whether the picture stands beside the workbench, as in `workbench.css`. */
const isWide = () => matchMedia("(width >= 960px) and (height >= 500px)").matches;

/** The scroll position in each task, for the return from a lesson. */
const positions = new Map<string, number>();

export class TaskPane {
  readonly text = h("div", { class: "code-text", tabindex: 0, onscroll: () => this.#keepPosition() });
  /** Its two places in the workbench. */
  readonly inTab = h("div", { class: "task-place" });
  readonly besideEditor = h("div", { class: "task-place beside" });
  isBeside = false;
  /** Whether the reader has chosen that place. The Task tab then leads back there after the picture has needed it. */
  prefersBeside = false;
  #button = h("button", { type: "button", class: "quiet", onclick: () => this.#toggle() });
  #element = h("section", { class: "task-pane", "aria-label": t("Task") }, this.#button, this.text);
  /** The state of the picture when the task covered it. */
  #covered = "";

  /** @param onMoved draws the workbench */
  constructor(
    private readonly app: App,
    private readonly onMoved: () => void,
  ) {}

  openBeside() {
    this.app.time.pause();
    this.isBeside = this.prefersBeside = true;
    this.#covered = this.#picture;
    this.app.look.openCode("code");
    this.onMoved();
    this.text.focus({ preventScroll: true });
  }

  /** Moves the task to its place. It makes way when the picture has something new to show. */
  place() {
    const { look } = this.app;
    const hidesNews = isWide() && (this.#covered !== this.#picture || !look.showsCode);
    if (hidesNews || look.codeTab === "task") this.isBeside = false;
    this.#covered = this.#picture;
    setText(this.#button, this.isBeside ? t("Close the task") : t("Show with the code"));
    const parent = this.#parent;
    if (parent === this.#element.parentNode) return;
    parent?.prepend(this.#element);
    this.restorePosition();
  }

  restorePosition() {
    this.text.scrollTop = positions.get(this.app.code.drafts.key) ?? 0;
  }

  remove() {
    this.#element.remove();
  }

  get #parent() {
    if (!this.isBeside) return this.inTab;
    return isWide() ? document.querySelector("main") : this.besideEditor;
  }

  get #picture() {
    return `${this.app.run.n} ${this.app.lab?.cursor().at_us}`;
  }

  #keepPosition() {
    positions.set(this.app.code.drafts.key, this.text.scrollTop);
  }

  #toggle() {
    if (!this.isBeside) return this.openBeside();
    this.isBeside = this.prefersBeside = false;
    this.onMoved();
    document.getElementById(`code-tab-${this.app.look.codeTab}`)?.focus();
  }
}
