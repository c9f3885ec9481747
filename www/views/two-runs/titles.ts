/**
 * `<netsplit-titles>`: each run's name, description and featured settings, above its stage. It adds the second stage where both
 * fit. Elsewhere the names switch between the runs. A short window gets one row: the names, the decisive figures and a button
 * for the rest. Where there is room, lanes stand one above the other, so that equal times line up.
 */

import { Part } from "../../app/elements/part.ts";
import { isPhoneWindow } from "../../app/run/phone.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { RunSummary } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { addStage } from "../stage/split.ts";
import { aboutRun } from "./featured.ts";
import { briefFigures } from "./figures.ts";
import { runButton } from "./switch.ts";

/** The least width for two stages, in logical pixels. */
const BOTH_MIN = 700;
/** The smallest window that has the full results below the stage, in logical pixels. */
const FULL_MIN = { width: 768, height: 900 };
/** The least height of a window for two stages one above the other, in logical pixels. */
const STACK_MIN = 800;
/** What two stages need of a phone's window, in pixels: this width side by side, or this height one above the other. */
const PHONE_MIN = { width: 736, height: 600 };

class Titles extends Part<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson"
> {
  /** The serial number of the run whose ending has moved the focus. */
  #followed = 0;

  setUp() {
    this.hidden = true;
    this.role = "group";
    this.ariaLabel = t("Runs");
    this.on(["open", "look"], () => this.#split());
    this.on(["open", "look", "settings"], () => this.#fold());
    this.on(["open", "moment", "look"], () => this.#draw(), { slow: true });
    this.on(["moment"], () => this.#followEnding(), { slow: true });
  }

  /** A phone's playground has no other rows, so it has room for both stages while Details is closed. */
  get #isOnPhone() {
    const { run, look } = this.app;
    const hasRoom = look.tab === null && (innerWidth >= PHONE_MIN.width || innerHeight >= PHONE_MIN.height);
    return run.traits.panel === "playground" && isPhoneWindow() && hasRoom;
  }

  /** There, a row is too low for a finger. A tap on a stage turns to its run. */
  get #hasOnlyHeadings() {
    return this.#isOnPhone && this.app.look.showsBoth;
  }

  #split() {
    const { run, look, settings } = this.app;
    const stage = document.getElementById("stage");
    if (!stage) return;
    // A comparison needs the second stage for the other branch, and the diagram needs the whole width.
    const free = run.isPair && !run.comparing && look.view !== "space-time";
    const both = free && (this.#isOnPhone || (this.parentElement?.clientWidth ?? 0) >= BOTH_MIN * settings.zoom);
    const second = stage.querySelector(":scope > [data-second]");
    this.parentElement?.toggleAttribute("data-both", both);
    look.showsBoth = both;
    if (both === (second !== null)) return;
    if (second) second.remove();
    else addStage(stage, "second", t("Second run"));
    this.app.changed("look");
  }

  #fold() {
    const { lab, look, settings } = this.app;
    const isSmall = innerWidth < FULL_MIN.width * settings.zoom || innerHeight < FULL_MIN.height * settings.zoom;
    const isBare = this.closest("[data-embed], [data-present]") !== null;
    const hasRoom = look.showsBoth && !isBare && innerHeight >= STACK_MIN * settings.zoom;
    // A stack folds the runs' settings away. A lesson's switches replace them anyway.
    const stacksLanes = hasRoom && look.viewText()?.axis === "ahead" && Boolean(lab?.lessonParts()?.switches.length);
    const stacks = stacksLanes || (look.showsBoth && this.#isOnPhone && innerHeight > innerWidth);
    this.toggleAttribute("data-stacked", stacks);
    const folds = isSmall || isBare || stacks;
    if (folds === look.foldsResults) return;
    look.foldsResults = folds;
    this.toggleAttribute("data-brief", folds);
    this.#draw();
  }

  /** Turns a single stage, once, to the run of the lesson's figure, or else the second. A fix stays with the run that it changed. */
  #followEnding() {
    const { lab, look, run } = this.app;
    if (!run.isPair || run.busy || look.hidesAnswers || this.#followed === run.n) return;
    const ending = lab?.story()?.ending;
    if (!ending) return;
    this.#followed = run.n;
    if (!look.showsBoth && ending.as_written && !lab?.lessonParts()?.is_fix) look.focusOn(ending.figure?.run ?? "second");
  }

  #draw() {
    const { focus, n } = this.app.run;
    const { foldsResults } = this.app.look;
    const rows = this.app.lab?.summaries() ?? [];
    // The lanes of a single run have its figures on their card.
    this.hidden = rows.length === 0 || (rows.length === 1 && foldsResults && this.app.look.viewText()?.axis === "ahead");
    redraw(
      this,
      [n, focus, foldsResults, this.#hasOnlyHeadings, rows.map(({ name, about, violated }) => [name, about, violated])],
      () => [rows.map((row) => this.#title(row)), foldsResults && resultsButton()],
    );
    for (const [at, row] of rows.entries()) {
      const line = this.children[at]?.querySelector(".run-figures");
      if (line) drawFigures(line, row, rows[1 - at]);
    }
  }

  #title(row: RunSummary) {
    const { run, look } = this.app;
    return h(
      "div",
      { "data-focus": row.run === run.focus },
      run.isPair && !this.#hasOnlyHeadings ? runButton(this.app, row, row.title) : h("strong", null, row.title),
      look.foldsResults ? h("p", { class: "run-figures" }) : aboutRun(this.app, row),
    );
  }
}
customElements.define("netsplit-titles", Titles);

function resultsButton() {
  const label = t("All results");
  return h(
    "button",
    { type: "button", key: "results", popovertarget: "results", title: label, "aria-label": label },
    icon("down"),
  );
}

function drawFigures(line: Element, row: RunSummary, other?: RunSummary) {
  const figures = briefFigures(row, other);
  redraw(line, figures, () => [
    figures.map(({ text, isDecisive }) => h(isDecisive ? "b" : "span", null, unbroken(text), " ")),
    h("small", null, row.about),
  ]);
}
