/** Loads code that the first picture does not need. Each layer lists its own in an `on-demand.ts`. */

import { h } from "../../base/dom.ts";
import { loadStyles } from "../../base/download/files.ts";
import { t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import { openDialog } from "./dialog.ts";

export class OnDemand<Module> {
  #module: Module | null = null;

  /** @param sheet the path of the module's style sheet in the site */
  constructor(
    private readonly importModule: () => Promise<Module>,
    private readonly sheet?: string,
  ) {}

  /** Resolves to null if the module cannot be loaded. */
  async load(): Promise<Module | null> {
    if (this.#module) return this.#module;
    try {
      [this.#module] = await tracked(Promise.all([this.importModule(), this.sheet && loadStyles(this.sheet)]));
    } catch {
      return null;
    }
    return this.#module;
  }

  /** Like `load`, but a dialog reports a failure. */
  async need(): Promise<Module | null> {
    const module = await this.load();
    if (!module) openDialog(t("Loading the lab"), () => [notLoaded()]);
    return module;
  }

  /** Calls `use` with the module, and does so at once if it has loaded. */
  async use(use: (module: Module) => unknown) {
    const module = this.#module ?? (await this.need());
    if (module) await use(module);
  }
}

/** The notice of a failed import. A browser remembers the failure, so only a reload can try again. */
export function notLoaded() {
  const reload = h("button", { type: "button", onclick: () => location.reload() }, t("Reload"));
  return h("p", { role: "alert" }, t("This part of the page could not be loaded."), " ", reload);
}
