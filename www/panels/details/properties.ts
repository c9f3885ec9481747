/**
 * `<netsplit-properties>`: the checked properties with their verdicts and evidence, and the search for a run that violates one.
 */

import type { Parts } from "../../app/app.ts";
import { TabPart } from "../../app/elements/part.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { time, unbroken } from "../../base/words.ts";
import type { EventRow, StandingRow, VerdictRow } from "../../netsplit.js";
import { verdictIcon } from "../../ui/verdict-icon.ts";
import { capital } from "../../views/history/verdict.ts";
import "../explorer/panel.ts";

type App = Parts<"run" | "time" | "look">;

class Properties extends TabPart<keyof App> {
  #list = h("div");

  setUp() {
    this.append(document.createElement("netsplit-explorer"), this.#list);
    this.keep([], () => this.#draw());
  }

  #draw() {
    const { lab } = this.app;
    if (!lab) return;
    const verdicts = lab.verdicts().sort((a, b) => Number(b.status === "violated") - Number(a.status === "violated"));
    const { standing, tally } = lab.summaries().find(({ run }) => run === this.app.run.focus) ?? {};
    const stale = tally?.find(({ id, value }) => id === "stale-reads" && value);
    const unchecked = stale && standing?.status === "violated" && !standing.promised ? standing : null;
    redraw(this.#list, [verdicts, unchecked, stale?.text], () => [
      h(
        "ul",
        { class: "verdicts" },
        unchecked && unpromised(this.app, `${stale?.label}: ${stale?.text}`, unchecked),
        verdicts.map((verdict) =>
          h(
            "li",
            { class: verdict.status },
            verdictIcon(verdict.status),
            h(
              "div",
              null,
              h("h3", null, verdict.name, " ", h("small", null, verdictWord(verdict.status))),
              h("p", null, unbroken(verdict.text)),
              evidence(this.app, verdict),
              verdict.witness &&
                h(
                  "button",
                  { type: "button", key: verdict.property, onclick: () => void this.app.look.showEvidence(verdict) },
                  t("Show evidence"),
                ),
              verdict.status === "violated" && brokenLineButton(this.app, verdict),
            ),
          ),
        ),
      ),
    ]);
  }
}

function brokenLineButton({ run, look }: App, { property }: VerdictRow) {
  const onclick = () => look.explain({ violation: property });
  return (
    Boolean(run.system?.broken.length) &&
    h("button", { type: "button", class: "quiet", key: `line ${property}`, onclick }, t("Show the broken line"))
  );
}

/** Harm to clients that breaks no promise of the system, so that no check reports it. */
function unpromised({ look }: App, title: string, { model, verdict, sentence }: StandingRow) {
  const showHistory = () => {
    look.viewport.history = { model };
    look.setView("history");
  };
  return h(
    "li",
    { class: "violated" },
    verdictIcon("violated"),
    h(
      "div",
      null,
      h("h3", null, capital(title), " ", h("small", null, verdict)),
      h("p", null, unbroken(sentence)),
      !look.viewFixed && h("button", { type: "button", key: "unpromised", onclick: showHistory }, t("Show evidence")),
    ),
  );
}

/** The events that show a violation, such as two elections with their votes. */
function evidence(app: App, { witness }: VerdictRow) {
  const lab = app.run.need();
  // A recording is often judged at its end, long after the evidence.
  const when = ({ n, at_us }: EventRow) =>
    app.run.recording
      ? h("button", { type: "button", title: t("Go to that event"), onclick: () => void app.time.lookUp(n + 1) }, time(at_us))
      : time(at_us);
  const events = [...new Set(witness?.events)]
    .sort((a, b) => a - b)
    .flatMap((n) => lab.events(n, n + 1))
    .filter(({ key }) => key !== "world.missed");
  return (
    events.length > 0 &&
    h(
      "dl",
      { class: "evidence" },
      events.flatMap((event) => [h("dt", null, when(event)), h("dd", null, event.text)]),
    )
  );
}

const verdictWord = (status: string) => ({ holds: t("passes"), violated: t("fails"), unknown: t("unknown") })[status] ?? status;

// Last, because an element that is already in the page draws at once.
customElements.define("netsplit-properties", Properties);
