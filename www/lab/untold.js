// @ts-check
/** A run that belongs to no scenario: from a plan, or from a link of one. */
import { t } from "./language.js";

/** @param {import("../netsplit.js").Lab} lab @returns {import("../netsplit.js").ScenarioText} what is told of its run */
export const toldOf = (lab) => lab.scenario() ?? untold(lab);

/** @param {import("../netsplit.js").Lab} lab @returns {import("../netsplit.js").ScenarioText} */
function untold(lab) {
  const { id: system, name: system_name, views } = lab.system();
  return {
    id: "",
    system,
    system_name,
    title: t("Custom run"),
    question: t("What happens in this run?"),
    sentences: t("This run is not part of a scenario. You can play it, step through it and change it."),
    looks_for: "",
    steps: [],
    prediction: null,
    happened: "",
    next: [],
    sources: [],
    level: "first",
    minutes: 0,
    view: views[0] ?? "cluster",
    pace: lab.cursor().speed,
    start_us: 0,
    end_us: lab.cursor().end_us,
    other_rules: false,
  };
}
