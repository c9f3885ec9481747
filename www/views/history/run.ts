/** `<netsplit-history>`: the History view of the open run, with its standing under each consistency model or its workload's check. */

import { Part } from "../../app/elements/part.ts";
import { ruleNotice } from "../../app/lesson/quiet.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { ConsistencyModel, HistoryCheck, StandingRow } from "../../netsplit.js";
import { verdictIcon } from "../../ui/verdict-icon.ts";
import type { Stage } from "../stage/stage.ts";
import { Lanes } from "./lanes.ts";
import { capital, drawVerdict, modelNames } from "./verdict.ts";

class RunHistory extends Part<"run" | "look" | "explorer" | "searchLesson"> {
  #models = h("div", { class: "history-models", role: "group", "aria-label": t("Consistency model") });
  #verdict = h("p", { class: "history-verdict" });
  #chips = h("div", { class: "history-chips" });
  #lanes = new Lanes();
  #standing: StandingRow | HistoryCheck | undefined;

  /** Whether it shows the compared branch. */
  get #there() {
    return this.closest("[data-there]") !== null;
  }

  get #run() {
    return (this.parentElement as Stage).run;
  }

  setUp() {
    this.append(this.#chips, this.#models, this.#verdict, this.#lanes);
    const there = this.#there;
    this.#lanes.show({
      view: this.app.look.viewport,
      paint: (canvas, options) => this.app.lab?.paint(canvas, "history", { ...options, there, run: this.#run }),
      page: (options) => this.app.lab?.historyPage({ ...options, there, run: this.#run }),
      hasEvidence: () =>
        this.#standing && "has_evidence" in this.#standing ? this.#standing.has_evidence : this.#standing?.status === "violated",
    });
    this.on(["moment"], () => this.#lanes.paint());
    this.on(["open", "moment", "look"], () => this.#draw(), { slow: true });
    this.#draw();
  }

  #draw() {
    const where = { there: this.#there, run: this.#run };
    const standings = this.app.lab?.standings(where) ?? [];
    const check = this.app.lab?.historyCheck(where);
    const chosen = standings.find(({ model }) => model === this.app.look.viewport.history.model) ?? standings[0];
    this.#standing = (check?.ok && check.value) || chosen;
    this.#drawChips();
    const { hidesAnswers } = this.app.look;
    this.#drawModels(standings, chosen?.model);
    // The lanes get the room that the verdict leaves, and they supply the question.
    if (!hidesAnswers) drawVerdict(this.#verdict, this.#standing ?? "");
    this.#lanes.draw();
    if (hidesAnswers) drawVerdict(this.#verdict, this.#lanes.question ?? "");
  }

  /** What the other views draw as chips. */
  #drawChips() {
    const differs = this.app.run.provenance?.matches === false;
    const own = this.app.lab?.summaries().find(({ run }) => run === this.#run);
    const rules = this.#there ? "" : ((own ?? this.app.run.system)?.broken ?? []).map(({ name }) => name).join(", ");
    const onclick = () => this.app.look.showBrokenLine();
    const notice = ruleNotice(this.app, rules);
    redraw(this.#chips, [differs, notice], () => [
      differs && h("strong", { "data-broken": true }, t("This run differs from the shared run.")),
      rules !== "" && h("button", { type: "button", onclick }, notice),
    ]);
  }

  /** Buttons for a wide stage and a list for a narrow one. */
  #drawModels(standings: StandingRow[], chosen?: ConsistencyModel) {
    this.#models.hidden = standings.length === 0;
    const choose = (model: ConsistencyModel) => {
      this.app.look.viewport.history = { model };
      this.app.changed("look");
    };
    const { hidesAnswers } = this.app.look;
    const textOf = (model: ConsistencyModel, verdict: string) => (hidesAnswers ? modelNames()[model] : capital(verdict));
    redraw(this.#models, [chosen, hidesAnswers, standings.map(({ verdict }) => verdict)], () => [
      standings.map(({ model, status, promised, verdict }) =>
        h(
          "button",
          {
            type: "button",
            key: model,
            title: textOf(model, verdict),
            "aria-pressed": String(model === chosen),
            "data-measured": !promised,
            onclick: () => choose(model),
          },
          !hidesAnswers && verdictIcon(status === "passes" ? "holds" : status),
          modelNames()[model],
        ),
      ),
      h(
        "select",
        {
          key: "list",
          "aria-label": t("Consistency model"),
          onchange: ({ target }: Event) => choose((target as HTMLSelectElement).value as ConsistencyModel),
        },
        standings.map(({ model, verdict }) => h("option", { value: model, selected: model === chosen }, textOf(model, verdict))),
      ),
    ]);
  }
}
customElements.define("netsplit-history", RunHistory);
