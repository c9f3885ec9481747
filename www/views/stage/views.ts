/** `<netsplit-views>`: the view tabs, the properties chip and the Details button. */

import { Part } from "../../app/elements/part.ts";
import { isFirstLesson, isQuiet, ruleNotice } from "../../app/lesson/quiet.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { singleKey } from "../../base/preferences.ts";
import { requestFrame } from "../../base/settled.ts";
import type { Lab, RunSummary, VerdictRow } from "../../netsplit.js";
import { tighten } from "../../ui/fit.ts";
import { icon } from "../../ui/icons.ts";
import { openMenu } from "../../ui/menu.ts";
import { verdictIcon } from "../../ui/verdict-icon.ts";
import { harmedRun, runWith } from "../two-runs/figures.ts";
import { HideAnswers } from "./hide-answers.ts";
import { proofLabel } from "./traitor-facts.ts";

/** The text of the properties chip. A dead cluster violates no check either, so the words do not say that all is well. */
function summary(failed: number, passed: number, unknown: number) {
  if (failed > 0) return t("{n} of {all} {all|check|checks} failed", { n: failed, all: failed + passed + unknown });
  return [passed > 0 && t("No check failed"), unknown > 0 && t("{n} unknown", { n: unknown })].filter(Boolean).join(", ");
}

/** Names the violated property: the one that the lesson is about, or else the first. */
function violation(lab: Lab, verdicts: VerdictRow[]) {
  const violated = verdicts.filter(({ status }) => status === "violated");
  if (violated.length === 0) return undefined;
  const subject = lab.lessonParts()?.violates;
  const named = violated.find(({ property }) => property === subject) ?? violated[0];
  return named && t("Violated: {property}", { property: named.name });
}

/** What the chip says before the checks: a lesson's outcome at its ending, a missed challenge, or a loss that no check forbids. */
function outcome(lab: Lab, runs: RunSummary[]) {
  const ending = lab.story()?.ending;
  const { event, at_us } = lab.cursor();
  if (ending?.verdict && ending.event === event && ending.at_us === at_us) {
    const isWritten = ending.as_written || ending.result !== null;
    const harm = ending.harm || (ending.warning && !isWritten);
    return { verdict: ending.verdict, harm, isExplained: isWritten || ending.moved !== "" };
  }
  if (lab.goal() && lab.challenge()?.status === "missed") return { verdict: t("Not solved"), harm: true, isExplained: true };
  const loser = runWith(runs, "lost");
  if (!loser) return null;
  // The stage may show only the other run of a pair.
  const verdict =
    runs.length > 1 ? t("{run} lost data, but no check fails", { run: loser.name }) : t("Data lost, but no check fails");
  return { verdict, harm: true, isExplained: false };
}

/** Whether all violations are beside the lesson's point. Checks lists them anyway. */
function areIncidental(lab: Lab, verdicts: VerdictRow[]) {
  const incidental = lab.lessonParts()?.incidental ?? [];
  return verdicts.every(({ property, status }) => status !== "violated" || incidental.includes(property));
}

/** Replaces "No check failed" above stale reads, which a run may have without breaking its promise. */
function promise(runs: RunSummary[]) {
  const harmed = runWith(runs, "stale-reads");
  if (!harmed) return null;
  return runs.length > 1 ? t("Each keeps its own promise") : t("{run} keeps its promise", { run: harmed.name });
}

class Views extends Part<"run" | "time" | "look" | "explorer" | "searchLesson"> {
  #tabs = h("div", { role: "tablist", "aria-label": t("View"), onkeydown: (event: KeyboardEvent) => this.#key(event) });
  #more = h(
    "button",
    {
      type: "button",
      class: "quiet more-views",
      hidden: true,
      "aria-haspopup": "menu",
      "aria-label": t("More views"),
      onclick: () => this.#openMore(),
    },
    h("span", null, t("More views")),
    icon("down"),
  );
  #chip = h("button", { type: "button", class: "chip", onclick: () => this.#openChecks() });
  #hiding = new HideAnswers();
  /** Announces the broken rules, which are otherwise only on the canvas. */
  #broken = h("p", { role: "status", class: "hidden" });
  /** Announces the toolbar's button for the proof against a traitor. */
  #convicted = h("p", { role: "status", class: "hidden" });
  #details = h(
    "button",
    { type: "button", "aria-expanded": "false", "aria-keyshortcuts": singleKey("d"), onclick: () => this.app.look.togglePanel() },
    t("Details"),
  );

  setUp() {
    this.append(this.#tabs, this.#more, h("span", { class: "space" }), this.#broken, this.#convicted);
    this.#hiding.hidden = true;
    this.append(this.#chip, this.#hiding, this.#details);
    this.on(["open", "look"], () => this.#drawTabs());
    this.on(["moment"], () => this.#tabs.hidden && this.#drawTabs(), { slow: true });
    this.on(["open", "moment", "search"], () => this.#drawChips(), { slow: true });
    this.on(["open", "moment"], () => setText(this.#convicted, proofLabel(this.app)), { slow: true });
    this.on(["panel"], () => this.#details.setAttribute("aria-expanded", String(this.app.look.tab !== null)));
    this.onResize(() => this.#fit());
    // In presentation mode, the header's buttons decide how much room the tabs have.
    this.onResize(() => requestFrame(() => this.isConnected && this.#fit()), this.#tabs);
  }

  /** Keeps the tabs in one row. As a last resort, those at the end go under More views. */
  #fit() {
    const tabs = this.#tabs;
    const buttons = [...tabs.querySelectorAll("button")];
    const overflows = ({ scrollWidth, clientWidth }: Element) => scrollWidth > clientWidth;
    for (const button of buttons) button.hidden = false;
    this.#more.hidden = !tabs.hidden && buttons.length >= this.#offered.length;
    tighten(this, () => overflows(tabs) || overflows(this) || this.#chip.scrollHeight > this.#chip.offsetHeight);
    // An embed has the tabs in its tray, and no menu.
    if (!this.contains(tabs)) return;
    for (const button of buttons.reverse()) {
      if (button.ariaSelected === "true" || !overflows(tabs)) continue;
      button.hidden = true;
      this.#more.hidden = false;
    }
  }

  #openChecks() {
    const failed = this.app.run.verdicts().find(({ status }) => status === "violated");
    const runs = this.app.lab?.summaries() ?? [];
    const harmed = failed ?? harmedRun(runs);
    if (harmed?.run) this.app.look.focusOn(harmed.run);
    this.app.look.openPanel("properties");
  }

  /** The views that the run offers, and the open one. */
  get #offered() {
    const { run, look } = this.app;
    return run.views.filter((view) => view === look.view || run.offersView(view));
  }

  /** The views with a tab. A playground may keep some under More, but the open one always has a tab. */
  get #tabbed() {
    const { run, look } = this.app;
    const tabs = run.playground?.tabs ?? [];
    if (tabs.length === 0 || look.hidesAnswers || this.closest("[data-embed]")) return this.#offered;
    return tabs.includes(look.view) ? tabs : [...tabs, look.view];
  }

  #openMore() {
    const { run, look } = this.app;
    const hasTab = (id: string) => this.#tabs.querySelector<HTMLElement>(`#view-${id}`)?.hidden === false;
    const isShown = (id: string) => (this.#tabs.checkVisibility() ? hasTab(id) : id === look.view);
    const others = run.system?.view_texts.filter(({ id }) => run.offersView(id) && !isShown(id)) ?? [];
    const items = others.map(({ id, name }) => ({
      label: name,
      note: run.term(`view.${id}`) ?? "",
      run: () => look.setView(id),
    }));
    openMenu(t("More views"), items, this.#more.checkVisibility() ? this.#more : this);
  }

  #drawTabs() {
    const { system } = this.app.run;
    const { view } = this.app.look;
    if (!system) return;
    const tabs = this.#tabbed.flatMap((tab) => system.view_texts.filter(({ id }) => id === tab));
    // The first lesson has all its views under More, until the reader chooses one.
    this.#tabs.hidden = isFirstLesson(this.app) && view === this.app.run.scenario?.view;
    this.#hiding.hidden = !this.app.run.questionViews.includes(view);
    const isNew = redraw(this.#tabs, [tabs, view, this.#hiding.hidden, this.#tabs.hidden, this.#offered], () =>
      tabs.map(({ id, name }) =>
        h(
          "button",
          {
            type: "button",
            role: "tab",
            id: `view-${id}`,
            key: id,
            "aria-selected": String(id === view),
            "aria-controls": "stage",
            "aria-description": this.app.run.term(`view.${id}`),
            tabindex: id === view ? 0 : -1,
            onclick: () => this.app.look.setView(id),
          },
          name,
        ),
      ),
    );
    if (isNew) this.#fit();
  }

  #key(event: KeyboardEvent) {
    const views = this.#tabbed;
    const way = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!way) return;
    const to = views.at((views.indexOf(this.app.look.view) + way) % views.length);
    if (to === undefined) return;
    this.app.look.setView(to);
    this.#drawTabs();
    document.getElementById(`view-${to}`)?.focus();
    event.preventDefault();
  }

  #drawChips() {
    const { lab } = this.app;
    const { system } = this.app.run;
    if (!lab || !system) return;
    const verdicts = this.app.look.hidesAnswers ? [] : this.app.run.verdicts();
    const many = (status: string) => verdicts.filter((verdict) => verdict.status === status).length;
    const [violated, unknown, holds] = [many("violated"), many("unknown"), many("holds")];
    const runs = violated === 0 && holds > 0 ? lab.summaries() : [];
    const own = this.app.look.hidesAnswers ? null : outcome(lab, runs);
    const checks = (!this.app.run.traits.isLive && promise(runs)) || summary(violated, holds, unknown);
    const worst = violated > 0 ? "violated" : holds > 0 ? "holds" : "unknown";
    const shown = own?.harm ? "violated" : own?.isExplained ? "holds" : worst;
    const most = { violated, holds, unknown }[shown];
    // Passing checks would answer a lesson's question. An embed has no other way to Details.
    const distracts = (shown !== "violated" && isQuiet(this.app)) || (!own && violated > 0 && areIncidental(lab, verdicts));
    const isHidden = verdicts.length === 0 || (distracts && !this.closest("[data-embed]"));
    // A harmless outcome cannot name a red chip.
    const verdict = shown === "violated" && !own?.harm ? violation(lab, verdicts) : own?.verdict;
    const count = verdict && violated > 0 && shown === "violated" && h("small", null, " ", checks);
    // In a playground, a tick would seem to say that the service works.
    const isPlain = shown === "holds" && this.app.run.traits.isLive;
    const isNew = redraw(this.#chip, [shown, verdict, checks, isHidden, isPlain, most], () => [
      !isPlain && verdictIcon(shown),
      h("span", { class: "hidden" }, `${t("Checks")}: `),
      h("span", { class: "chip-words" }, verdict ?? checks, count),
      // The short form for narrow screens.
      most > 0 && h("span", { class: "chip-count", "aria-hidden": "true" }, isPlain ? t("Checks") : String(most)),
    ]);
    this.#chip.classList.toggle("violated", shown === "violated");
    this.#chip.hidden = isHidden;
    if (isNew) this.#fit();

    const foreign = this.app.run.provenance?.matches === false ? [t("This run differs from the shared run.")] : [];
    const { hidesAnswers } = this.app.look;
    const rules = system.broken.map(({ name, about }) => `${ruleNotice(this.app, name)} ${hidesAnswers ? "" : about}`);
    setText(this.#broken, [...foreign, ...rules].join(" "));
  }
}
customElements.define("netsplit-views", Views);
