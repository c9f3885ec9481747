/** The fields of Share > Embed that limit the reader to a time range and to chosen actions. */

import { hasButtonsByDefault, TIME_MAX_US } from "../../app/address/embed-options.ts";
import type { Parts } from "../../app/app.ts";
import { BETRAYALS, nameOf } from "../../app/run/limits.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { count } from "../../base/words.ts";
import { check, field, select } from "../../ui/fields.ts";

type App = Parts<"run">;

/** @param isTask a challenge or an exercise has the buttons unless its address turns them off, as a playground does */
export function limitFields(app: App, isTask: boolean) {
  const usual = isTask || hasButtonsByDefault(app.run) ? "1" : "0";
  const actions = select(
    "actions",
    [
      ["0", t("All, in the menus of nodes")],
      ["1", t("All, with buttons")],
      ["chosen", t("Only the chosen ones")],
      ["none", t("No actions")],
    ],
    usual,
  );
  const boxes = choicesOf(app).map(([text, names]) => ({ ...check("allowed", text), names }));
  const allowed = h(
    "div",
    { class: "embed-allowed", role: "group", "aria-label": t("Allowed actions"), hidden: true },
    boxes.map(({ label }) => label),
  );
  const max = TIME_MAX_US / 1e6;
  const seconds = (name: string) => h("input", { type: "number", name, min: 0, max, step: "any", placeholder: t("no limit") });
  const [from, to] = [seconds("from"), seconds("to")];
  const wrong = h("p", { role: "status", class: "muted" });
  const isValid = () => from.validity.valid && to.validity.valid && !(to.valueAsNumber <= (from.valueAsNumber || 0));
  const onchange = () => {
    allowed.hidden = actions.value !== "chosen";
    wrong.textContent = isValid()
      ? ""
      : t("Enter times from 0 to {max} s. The latest must be after the earliest.", { max: count(max) });
  };
  const timeIn = (input: HTMLInputElement) =>
    input.value !== "" && isValid() ? `${Math.round(input.valueAsNumber * 1e6) / 1e6}s` : "";
  const chosen = () => [...new Set(boxes.flatMap(({ input, names }) => (input.checked ? names : [])))].join(",") || "none";
  return {
    fields: h(
      "div",
      { class: "fields", onchange },
      field(t("Actions for the reader"), actions),
      allowed,
      h("div", { class: "fields embed-range" }, field(t("Earliest time (s)"), from), field(t("Latest time (s)"), to)),
      wrong,
    ),
    /** The embed's options. An empty value stands for the default. */
    query: () => ({
      actions: actions.value === "chosen" ? chosen() : actions.value === usual ? "" : actions.value,
      from: timeIn(from),
      to: timeIn(to),
    }),
  };
}

/** The kinds of actions that this run has, each with a label and its names. An address can also choose single names. */
function choicesOf(app: App): [string, string[]][] {
  const lab = app.run.need();
  const commands = lab
    .commands()
    .map(({ title, commands }): [string, string[]] => [title, commands.map(({ action }) => nameOf(action))]);
  // Several views may offer the same board.
  const titles = new Map(lab.boards().map(({ id, title }) => [id, title]));
  const boards = [...titles].map(([id, title]): [string, string[]] => {
    const changes = lab.switches(id).flatMap(({ switches }) => switches.map(({ change }) => change));
    return [title, changes.flatMap((change) => (change && "action" in change ? nameOf(change.action) : []))];
  });
  const all: [string, string[]][] = [
    [t("Crash"), ["crash"]],
    [t("Restart"), ["restart"]],
    [t("Restart with an empty disk"), ["restart-empty"]],
    [t("Pause and resume nodes"), ["pause", "resume"]],
    [t("Partition the network and heal it"), app.run.actionNames("partitions")],
    [t("Send a request"), ["request"]],
    [t("Drop, delay or deliver messages"), app.run.actionNames("messages")],
    [t("Slow down nodes and disturb links"), ["slow", ...app.run.actionNames("links")]],
    [t("Trigger timers"), app.run.actionNames("order")],
    [t("Clocks"), app.run.actionNames("time")],
    [t("Disks"), app.run.actionNames("disks")],
    [t("Traitors"), lab.lies() ? [...BETRAYALS, "tell"] : []],
    ...commands,
    ...boards,
  ];
  return all.filter(([, names]) => names.length > 0);
}
