/** The card's links. Each appears only where it can work, and where it gives no prediction away. */

import { html, nothing } from "lit-html";
import { answerTo } from "../../app/lesson/prediction.ts";
import { isOutcomeOpen } from "../../app/lesson/quiet.ts";
import { t } from "../../base/language.ts";
import { unchecked } from "../../base/words.ts";
import type { DecisionRow, LineRow, MutantRow } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { type Item, isOffered, openMenu } from "../../ui/menu.ts";
import { type App, breakLine, restoreLine, searchForFailure, showHarm } from "./commands.ts";
import { activeVersions, type Follower, isBroken } from "./follower.ts";

/** What the element does itself. */
type Own = { showsRust: boolean; toggleRust(line: LineRow): void; playToNextUse(line: LineRow): void };

type Link = Item & { key: string; isExpanded?: boolean; opensMenu?: boolean };

export function cardLinks(app: App, { decision, line }: Follower, own: Own) {
  const cause = causeLink(app, decision);
  if (!line) return linkButton(cause);
  const nextUse = {
    key: "next-use",
    label: t("Next use"),
    offered: line.is_in_use && !awaitsPrediction(app),
    run: () => own.playToNextUse(line),
  };
  const rust = { key: "rust", label: t("In Rust"), isExpanded: own.showsRust, run: () => own.toggleRust(line) };
  if (!isBroken(line)) return [nextUse, cause, rust, breakLink(app, line)].map(linkButton);

  const rules = rulesOf(app, line);
  const first = firstDeviationLink(app, decision);
  const harm = harmLink(app, rules);
  const restore = { key: "restore", label: t("Restore"), offered: mayChangeRules(app), run: () => void restoreLine(app, line) };
  const lead = [first, harm, nextUse, cause].find(isOffered) ?? cause;
  const others = [nextUse, cause, harm, searchLink(app, rules)].filter((item) => item !== lead && isOffered(item));
  return [[lead, rust, restore].map(linkButton), moreButton(app, line, others)];
}

function linkButton(link: Link) {
  if (!isOffered(link)) return nothing;
  return html`<button type="button" class="quiet" data-key=${link.key} aria-expanded=${link.isExpanded ?? nothing}
    aria-haspopup=${link.opensMenu ? "menu" : nothing}
    @click=${({ currentTarget }: Event) => link.run(currentTarget as Element)}>${link.label}</button>`;
}

/** Its menu has the links that find no room, and the line's other broken versions. */
function moreButton(app: App, line: LineRow, links: Item[]) {
  if (links.length === 0 && line.broken.every(({ is_on }) => is_on)) return nothing;
  const open = ({ currentTarget }: Event) =>
    openMenu(line.text, [...links, ...versionItems(app, line)], currentTarget as Element);
  return html`<button type="button" class="quiet" data-key="more" aria-haspopup="menu" aria-label=${t("More about this line")}
    @click=${open}>${icon("more")}</button>`;
}

/** Whether looking ahead would answer a question that the reader still has to answer. */
function awaitsPrediction(app: App) {
  const { scenario, hidesAnswers } = app.run;
  return hidesAnswers || (isOutcomeOpen(app) && scenario !== null && answerTo(scenario) === null);
}

/** A challenge changes rules only through its own switches. */
const mayChangeRules = ({ run }: App) => run.traits.allowsOtherPlans;

/** The broken rules that replace a line in this run. */
function rulesOf({ run }: App, line: LineRow) {
  return run.system?.broken.filter(({ id }) => activeVersions(line).some(({ mutant }) => mutant === id)) ?? [];
}

function causeLink({ run, look }: App, decision: DecisionRow | null): Link {
  const cause = decision?.cause;
  const go = () => cause && void look.lookUpDecision(cause.n);
  return { key: "cause", label: t("Its cause"), offered: Boolean(cause && cause.at_us >= run.embedLimits.from_us), run: go };
}

function firstDeviationLink({ look }: App, decision: DecisionRow | null): Link {
  const n = decision?.first_deviation ?? null;
  const go = () => n !== null && void look.lookUpDecision(n);
  return { key: "first-deviation", label: t("Go to the first mistake"), offered: n !== null, run: go };
}

function harmLink(app: App, rules: MutantRow[]): Link {
  const { run, wasm } = app;
  const rule = rules.find(({ scenario }) => scenario !== run.scenario?.id && wasm.catalogue.some(({ id }) => id === scenario));
  const offered = rule !== undefined && run.offersLinks && !isOutcomeOpen(app);
  return { key: "harm", label: t("Show what goes wrong"), offered, run: () => rule && void showHarm(app, rule) };
}

function searchLink(app: App, rules: MutantRow[]): Item {
  const offered = rules.some(({ checked }) => checked) && app.explorer.isOffered && !isOutcomeOpen(app);
  return { label: t("Search for a failure"), offered, run: () => searchForFailure(app) };
}

function breakLink(app: App, line: LineRow): Link {
  const open = (at: Element | DOMRect) => openMenu(t("Replace the line with"), versionItems(app, line), at);
  const offered = line.broken.length > 0;
  return { key: "break", label: t("Break this line"), opensMenu: true, offered, run: open };
}

/** The broken versions that are not on. */
function versionItems(app: App, line: LineRow): Item[] {
  const others = line.broken.filter(({ is_on }) => !is_on);
  return others.map(({ mutant, text }) => ({
    label: text,
    disabled: !mayChangeRules(app),
    note: noteOn(app, mutant),
    run: () => void breakLine(app, line, mutant),
  }));
}

function noteOn(app: App, id: string) {
  if (!mayChangeRules(app)) return t("In a challenge, only its own switches change rules and settings.");
  if (isOutcomeOpen(app)) return "";
  const { mutants, properties } = app.run.need().rules();
  const falls = mutants.find((mutant) => mutant.id === id)?.falls ?? "";
  const property = properties.find((each) => each.id === falls)?.name;
  if (property) return t("This can violate {property}.", { property });
  return unchecked()[falls] ? t("This can stop all progress.") : "";
}
