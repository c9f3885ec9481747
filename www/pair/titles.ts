/**
 * `<netsplit-titles>`: each run's name, description and featured settings, above its stage. It adds the second stage where both
 * fit. Elsewhere the names switch between the runs.
 */

import type { FeaturedSetting, RunSummary } from "../netsplit.js";
import { addStage } from "../stage/split.ts";
import { h, redraw } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { choose } from "./featured.ts";
import { pairingButton } from "./pairing.ts";
import { runButton } from "./switch.ts";

/** The least width for two stages, in logical pixels. */
const BOTH_MIN = 700;

class Titles extends Part {
  setUp() {
    this.hidden = true;
    this.role = "group";
    this.ariaLabel = t("Runs");
    this.on(["open", "look"], () => this.#split());
    this.on(["open", "moment"], () => this.#draw(), { slow: true });
  }

  #split() {
    const { run, look, settings } = this.app;
    const stage = document.getElementById("stage");
    if (!stage) return;
    // A comparison needs the second stage for the other branch, and the diagram needs the whole width.
    const free = run.isPair && !run.comparing && look.view !== "space-time";
    const both = free && (this.parentElement?.clientWidth ?? 0) >= BOTH_MIN * settings.zoom;
    const second = stage.querySelector(":scope > [data-second]");
    this.parentElement?.toggleAttribute("data-both", both);
    look.showsBoth = both;
    if (both === (second !== null)) return;
    if (second) second.remove();
    else addStage(stage, "second", t("Second run"));
    this.app.changed("look");
  }

  #draw() {
    const { focus, isPair, n } = this.app.run;
    const rows = this.app.lab?.summaries() ?? [];
    this.hidden = rows.length === 0;
    redraw(this, [n, focus, rows.map(({ name, about, violated }) => [name, about, violated])], () =>
      rows.map((row) =>
        h(
          "div",
          { "data-focus": row.run === focus },
          isPair ? runButton(this.app, row, row.title) : h("strong", null, row.title),
          h("p", { class: "muted" }, row.about),
          // A lesson's own switches take the place of these.
          !this.app.lab?.lessonParts()?.switches.length && [
            ...row.featured.map((setting) => this.#choice(row, setting)),
            !isPair && (row.featured[0] ?? this.app.lab?.partners()[0]) && pairingButton(this.app),
          ],
        ),
      ),
    );
  }

  #choice({ run, name: title }: RunSummary, setting: FeaturedSetting) {
    const { name, label, value, choices } = setting;
    const onchange = async () => {
      if (!(await choose(this.app, run, setting, select.selectedIndex))) select.selectedIndex = value;
    };
    const select = h(
      "select",
      { key: `${run}:${name}`, "aria-label": `${title}: ${label}`, onchange },
      choices.map((choice, n) => h("option", { selected: n === value }, choice)),
    );
    return h("label", null, h("span", { class: "muted" }, label), select);
  }
}
customElements.define("netsplit-titles", Titles);
