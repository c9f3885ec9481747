/**
 * `<netsplit-second-view>`: adds a second view to the right of the stage in wide windows. Both share the cursor and selection.
 * The URL stores it as `beside`. It is hidden during a branch comparison and for a pair of runs.
 */

import { formatLook } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { Part } from "../../app/elements/part.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { updateQuery } from "../../base/session-history.ts";
import type { ViewName } from "../../netsplit.js";
import { addStage } from "./split.ts";

type App = Parts<"run" | "look" | "runs">;

const WIDE = matchMedia("(width >= 1600px)");
const NAME = "beside";

const nameOf = ({ run }: App, view: string) => run.system?.view_texts.find(({ id }) => id === view)?.name ?? view;

/** The second view requested in the URL. */
const asked = () => new URLSearchParams(location.search).get(NAME);

class SecondView extends Part<keyof App> {
  #select = h("select", { onchange: () => this.#choose(this.#select.value as ViewName | "") });
  /** The main stage's view at the last update. */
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
    const { system, comparing, isPair } = this.app.run;
    const { view } = this.app.look;
    const { trace } = this.app.runs;
    const views = system?.views.filter((each) => each === asked() || each === view || this.app.run.offersView(each)) ?? [];
    this.hidden =
      !WIDE.matches || isPair || comparing !== null || trace !== null || this.app.look.hidesAnswers || views.length < 2;
    // Choosing the right-hand view for the main stage swaps the two.
    if (asked() === view && this.#first && this.#first !== view) this.#enter(this.#first);
    this.#first = view;
    const second = views.find((each) => each === asked() && each !== view) ?? "";
    redraw(this.#select, [views, view, second], () =>
      ["", ...views.filter((each) => each !== view)].map((id) =>
        h("option", { value: id, selected: id === second }, id ? nameOf(this.app, id) : t("none")),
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
    addStage(stage, "beside", t("Second view: {view}", { view: nameOf(this.app, view) }), view);
    this.app.changed("look");
  }

  #choose(view: ViewName | "") {
    this.#enter(view);
    this.#draw();
  }

  #enter(view: ViewName | "") {
    updateQuery(NAME, () => formatLook(location.search, { [NAME]: view || null }));
  }
}
customElements.define("netsplit-second-view", SecondView);

/** Adds the control once there is room, and again after a rebuild. */
export function offerSecondView(app: App) {
  const offer = () => {
    if (!WIDE.matches) return;
    const views = document.querySelector("netsplit-views .more-views");
    if (!document.querySelector("netsplit-second-view")) views?.after(document.createElement("netsplit-second-view"));
  };
  app.on(["open"], offer);
  WIDE.addEventListener("change", offer);
}
