/** `<netsplit-lab>`: one laboratory with all its regions. */

import { nameRegions } from "../../base/language.ts";
import { App } from "../app.ts";
import { Part } from "./part.ts";

export class LabRoot extends HTMLElement {
  app = new App();

  connectedCallback() {
    nameRegions(this);
  }

  /** Rebuilds all elements in the current language. Their state lives in the app. */
  rebuild() {
    nameRegions(this);
    const compareAgain = this.app.run.comparing?.leavePage();
    for (const part of this.querySelectorAll("*")) {
      if (part instanceof Part && part.isConnected) part.replaceWith(part.cloneNode());
    }
    compareAgain?.();
    this.app.changed("open", "branches", "caption", "look", "panel", "mode", "failed");
  }
}
customElements.define("netsplit-lab", LabRoot);
