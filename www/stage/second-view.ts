/**
 * `<netsplit-second-view>`, beside the views: another view of the run at the right of the stage, by choice, where the window
 * is wide enough for both. Both show the same moment and the same selection. The address keeps it, as `beside`; while two
 * branches are compared they have the stage.
 */

import { formatLook } from "../app/address.ts";
import type { App } from "../app/app.ts";
import type { ViewName } from "../netsplit.js";
import { h, redraw } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { addStage } from "./split.ts";

const WIDE = matchMedia("(width >= 1600px)");
const NAME = "beside";

/** @param view as its tab calls it */
const nameOf = (view: ViewName) => document.getElementById(`view-${view}`)?.textContent ?? view;

/** What the address asks for. */
const asked = () => new URLSearchParams(location.search).get(NAME);

class SecondView extends Part {
  #select = h("select", { onchange: () => this.#choose(this.#select.value as ViewName | "") });
  /** What the first stage showed when it was looked at last. */
  #first: ViewName | null = null;

  setUp() {
    this.append(h("label", null, t("Second view"), this.#select));
    const draw = () => this.#draw();
    this.on(["open", "look"], draw);
    this.onWindow("popstate", draw);
    this.onWindow("resize", draw);
    draw();
  }

  get #stage() {
    return document.getElementById("stage");
  }

  #draw() {
    const { system, comparing } = this.app.run;
    const { view } = this.app.look;
    const { trace } = this.app.runs;
    const views = system?.views ?? [];
    this.hidden = !WIDE.matches || comparing !== null || trace !== null || views.length < 2;
    // What comes to the left while it stands at the right changes places with it.
    if (asked() === view && this.#first && this.#first !== view) this.#enter(this.#first);
    this.#first = view;
    const second = views.find((each) => each === asked() && each !== view) ?? "";
    redraw(this.#select, [views, view, second], () =>
      ["", ...views.filter((each) => each !== view)].map((id) =>
        h("option", { value: id, selected: id === second }, id ? nameOf(id as ViewName) : t("none")),
      ),
    );
    this.#show(this.hidden ? "" : second);
  }

  #show(view: ViewName | "") {
    const there = this.#stage?.querySelector(":scope > [data-beside]");
    if (there?.getAttribute("data-beside") === view) return;
    there?.remove();
    if (!view) return there ? this.app.changed("look") : undefined;
    const stage = this.#stage;
    if (
      !this.isConnected ||
      this.hidden ||
      this.#select.value !== view ||
      !stage ||
      stage.querySelector(":scope > [data-beside]")
    )
      return;
    addStage(stage, "beside", t("Second view: {view}", { view: nameOf(view) }), view);
    this.app.changed("look");
  }

  #choose(view: ViewName | "") {
    this.#enter(view);
    this.#draw();
  }

  #enter(view: ViewName | "") {
    history.replaceState(
      history.state,
      "",
      `${location.pathname}${formatLook(location.search, { [NAME]: view || null })}${location.hash}`,
    );
  }
}
customElements.define("netsplit-second-view", SecondView);

/** Offers it as soon as there is room, also when the views are made anew. */
export function offerSecondView(app: App) {
  const offer = () => {
    if (!WIDE.matches) return;
    const views = document.querySelector("netsplit-views [role=tablist]");
    if (!document.querySelector("netsplit-second-view")) views?.after(document.createElement("netsplit-second-view"));
  };
  app.on(["open"], offer);
  WIDE.addEventListener("change", offer);
}
