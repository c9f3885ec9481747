/** The dialog for commands whose text is an event pattern. It tests the pattern against a sample event while the user types. */

import type { Parts } from "../../app/app.ts";
import { manualLink, openDialog } from "../../app/elements/dialog.ts";
import { checksum } from "../../base/checksum.ts";
import { h, setText } from "../../base/dom.ts";
import { Draft } from "../../base/draft.ts";
import { t } from "../../base/language.ts";
import type { Action, Command, CommandGroup } from "../../netsplit.js";
import { field, select } from "../../ui/fields.ts";
import { RestoreText } from "../../ui/restore-text.ts";

type App = Parts<"wasm" | "run" | "caption" | "time" | "actions">;

type SystemAction = Extract<Action, { system: unknown }>;

/** The errors for which neither the pattern nor the event is invalid. */
const UNDECIDED = ["unresolved", "unset-field", "too-ambiguous", "too-many-pairs"];

export async function openPatternEditor(app: App, { title, commands, sample_event }: CommandGroup) {
  const usable = commands.filter(({ enabled }) => enabled);
  if (usable.length === 0) return app.caption.refuse(commands[0]?.note ?? "");
  if (!(await app.wasm.loadTools())) return;
  const rule = select(
    "rule",
    usable.map(({ label }, n) => [String(n), label]),
  );
  const current = () => ((usable[rule.selectedIndex] as Command).action as SystemAction).system;
  // A pattern's draft belongs to the action that it started from.
  const draftOfRule = () => new Draft(`pattern ${checksum(JSON.stringify(current()))}`);
  let draft = draftOfRule();
  const eventDraft = new Draft(`sample-event ${checksum(sample_event ?? "")}`);
  const restorer = new RestoreText(() => {
    pattern.focus();
    load();
  });
  const pattern = codeArea("pattern", 4);
  const event = codeArea("event", 12);
  const result = h("p", { id: "pattern-result", role: "status" });
  const apply = h("button", { type: "submit", class: "strong" }, t("Apply"));
  const revert = h("button", { type: "button" }, t("Discard changes"));

  /** The text to apply, which is the pattern without its envelope. Undefined if there is no single valid one. */
  const barePattern = () => {
    const tested = app.wasm.tools?.matchPattern(pattern.value, "{}");
    if (!tested?.ok) return undefined;
    return tested.value.rule || tested.value.results ? tested.value.pattern : pattern.value;
  };
  const test = () => {
    const tested = app.wasm.tools?.matchPattern(pattern.value, event.value);
    if (!tested) return;
    const refused = tested.ok ? null : tested.error.place.startsWith("event") ? event : pattern;
    for (const area of [pattern, event]) area.setAttribute("aria-invalid", String(area === refused));
    apply.disabled = barePattern() === undefined;
    revert.hidden = pattern.value === current().text;
    if (tested.ok) {
      const { matches, text, notices = [] } = tested.value;
      const obstacle = apply.disabled ? [t("Only a single pattern with known values can be applied.")] : [];
      show(matches ? "match" : "no-match", [...text.split("\n"), ...notices, ...obstacle].join("\n\n"));
    } else if (UNDECIDED.includes(tested.error.code)) show("refused", tested.error.message);
    else if (refused === pattern) show("refused", t("The pattern is refused. {why}", { why: tested.error.message }));
    else show("refused", t("The pattern is valid, but the sample event is not. {why}", { why: tested.error.message }));
  };
  const show = (kind: string, text: string) => {
    result.dataset.result = kind;
    setText(result, text);
  };
  const load = () => {
    pattern.value = draft.texts.pattern ?? current().text ?? "";
    test();
  };
  rule.addEventListener("change", () => {
    draft = draftOfRule();
    restorer.follow(draft);
    load();
  });
  event.addEventListener("input", () => {
    eventDraft.set("event", event.value);
    test();
  });
  pattern.addEventListener("input", () => {
    draft.set("pattern", pattern.value);
    test();
  });
  revert.addEventListener("click", () => {
    restorer.replace();
    pattern.focus();
    load();
  });
  event.value = eventDraft.texts.event || fieldPerLine(sample_event ?? "{}");
  restorer.follow(draft);
  load();

  openDialog(title, (close) => {
    const onsubmit = (submit: SubmitEvent) => {
      submit.preventDefault();
      const isApplied = app.actions.act({ system: { ...current(), text: barePattern() ?? pattern.value } });
      // An action that waits for the compared branch is applied later, and needs the run paused.
      const waits = app.run.comparing?.waits;
      if (!isApplied && !waits) return show("refused", app.caption.current.text);
      draft.replace();
      close();
      if (waits) app.time.pause();
    };
    return [
      h(
        "form",
        { class: "pattern-editor", onsubmit, onkeydown: restorer.undoByKey },
        field(t("Rule"), rule),
        field(t("Pattern"), pattern),
        result,
        h(
          "div",
          { class: "row" },
          apply,
          revert,
          restorer.element,
          h("span", { class: "space" }),
          manualLink("reference/patterns", t("About patterns")),
        ),
        field(t("Sample event, only for this test"), event),
      ),
    ];
  });
  rule.focus();
}

const codeArea = (name: string, rows: number) =>
  h("textarea", {
    name,
    rows,
    lang: "en",
    spellcheck: "false",
    autocapitalize: "off",
    autocomplete: "off",
    autocorrect: "off",
    "aria-describedby": "pattern-result",
  });

/** Lays out a JSON object with a line for each of its fields. */
function fieldPerLine(json: string) {
  const inline = (value: unknown) => JSON.stringify(value, null, 1).replace(/(,?)\n */g, (_, comma) => comma && ", ");
  const lines = Object.entries(JSON.parse(json)).map(([name, value]) => `  ${JSON.stringify(name)}: ${inline(value)}`);
  return `{\n${lines.join(",\n")}\n}`;
}
