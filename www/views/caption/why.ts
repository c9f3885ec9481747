/** The "Why?" dialog: an event's reason, the rules that decided it with their source code, and the event that caused it. */

import { html } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { openDialog } from "../../app/elements/dialog.ts";
import { t } from "../../base/language.ts";
import { time } from "../../base/words.ts";
import type { EventRow, MutantRow, RuleSource as Rule } from "../../netsplit.js";
import { button } from "../../ui/templates.ts";
import { ruleCode, rulesOf, ruleWords } from "./rule-code.ts";

type App = Parts<"run" | "time">;

export function openWhy(app: App, event: EventRow) {
  const notes = event.notes.filter((note) => note.text !== event.text);
  const run = event.id.startsWith("second:") ? "second" : "first";
  const summary = app.lab?.summaries().find((each) => each.run === run);
  const { broken = [] } = summary ?? app.run.system ?? {};
  const own = summary?.system ?? app.run.system?.id ?? "";
  const rules = [...decided(app, event, own)].flatMap(([protocol, names]) => told(app, protocol, names, broken));
  openDialog(
    t("Why?"),
    (close) => html`
      <p>${event.text}</p>
      <ul class="notes">${notes.map((note) => html`<li>${note.text}</li>`)}</ul>
      <div class="decided">${rules.map((rule) => html`<section>${rule}</section>`)}</div>
      ${caused(app, event, close)}`,
  );
}

/** The rules behind an event of the system `own`, grouped by protocol. There can be several, as with locks on Raft. */
function decided(app: App, event: EventRow, own: string): Map<string, string[]> {
  // A note's key begins with its protocol. But HotStuff shares notes with PBFT, and has its own rules for them.
  const ownRules = rulesOf(app, own)?.rules.map(({ name }) => name) ?? [];
  const protocolOf = (key: string, rule: string | null) => (ownRules.includes(rule ?? "") ? own : (key.split(".")[0] ?? own));
  const noted = event.notes.map(({ key, rule }) => ({ protocol: protocolOf(key, rule), rule }));
  const first = { protocol: noted.find(({ rule }) => rule === event.rule)?.protocol ?? own, rule: event.rule };
  const names: Map<string, string[]> = new Map();
  for (const { protocol, rule } of [first, ...noted]) {
    const known = names.get(protocol) ?? [];
    if (rule !== null && !known.includes(rule)) names.set(protocol, [...known, rule]);
  }
  return names;
}

function caused(app: App, event: EventRow, close: () => void) {
  const n = event.cause_n;
  const cause = n === null ? undefined : app.lab?.events(n, n + 1).find((row) => row.n === n);
  if (!cause) return null;
  const go = () => {
    close();
    void app.time.lookUp(cause.n + 1);
  };
  const isGuess = event.notes.some(({ key }) => key === "program.guessed-cause");
  return html`<h3>${isGuess ? t("Possible cause") : t("Caused by")}</h3><p>${time(cause.at_us)} ${cause.text}</p>${button(t("Go there"), go)}`;
}

function told(app: App, protocol: string, names: string[], broken: MutantRow[]) {
  const { source = "", rules = [] } = rulesOf(app, protocol) ?? {};
  return withBroken(names, rules, broken).map((name) => {
    const rule = rules.find((each) => each.name === name);
    return rule ? tell(rule, source, broken) : html`<p>${t("Decided by the rule")} <code>${name}</code></p>`;
  });
}

/** Lists after each rule any broken rule that it uses. */
function withBroken(names: string[], rules: Rule[], mutants: MutantRow[]) {
  const broken = mutants.map((mutant) => mutant.rule);
  const used = broken.filter((name) =>
    rules.some((rule) => names.includes(rule.name) && rule.right.some((text) => text.includes(`self.${name}(`))),
  );
  return [...new Set([...names, ...used])];
}

function tell(rule: Rule, source: string, broken: MutantRow[]) {
  const mutant = broken.find((each) => rule.wrong.some((wrong) => wrong.mutant === each.id));
  const wrong = rule.wrong.find((each) => each.mutant === mutant?.id);
  return html`
    <h3>${t("The rule")} <code>${rule.name}</code></h3>
    ${ruleWords(rule)}
    ${mutant && html`<p class="broken">${t("This rule is broken in this run.")} ${mutant.about}</p>`}
    ${ruleCode(rule, wrong?.lines)}
    ${wrong && html`<p>${t("The correct rule:")}</p>${ruleCode(rule)}`}
    <p class="muted">${t("{file}, line {n}", { file: source, n: rule.line })}</p>`;
}
