/**
 * `<netsplit-notice>`: reports the invalid parts of the URL, or the parts of a file without effect, above the caption. It stays
 * until the user dismisses it, acts, or opens another run.
 */

import { html, render } from "lit-html";
import { t } from "../../base/language.ts";
import { list } from "../../base/words.ts";
import { button } from "../../ui/templates.ts";
import { type LookQuery, linkTo, type Problem, SEED_MAX } from "../address/address.ts";
import type { Parts } from "../app.ts";
import { branchesOf } from "../run/branches.ts";
import { isLinkable, isPickable } from "../run/look.ts";
import { Part } from "./part.ts";

type App = Parts<"frames" | "wasm" | "run" | "look" | "address">;

/** Notices of a file that are shown at once. The reader can unfold the others. */
const LISTED = 2;

/** Applies the URL's selection, and reports the URL's problems. */
export function showNotice(app: App, look?: LookQuery) {
  const more = look ? unlike(app, look) : [];
  app.address.problems.push(...more);
  if (look?.model) chooseModel(app, look.model);
  if (look?.select && !more.some(({ name }) => name === "select")) choose(app, look.select);
  if (app.address.problems.length === 0 || app.run.failure) return;
  const there = document.querySelector("netsplit-notice");
  if (there instanceof Notice) return there.show();
  document.querySelector("netsplit-caption")?.before(document.createElement("netsplit-notice"));
}

/** Reports the settings, broken rules, faults and requests of the file just opened that have no effect, after `first`. */
export function showFileNotice(app: App, first: string[] = []) {
  const texts = [
    ...first,
    ...new Set(
      app.run
        .need()
        .notices(true)
        .map(({ text }) => text),
    ),
  ];
  app.address.problems = texts.map((value) => ({ name: "file", value }));
  showNotice(app);
}

function chooseModel({ lab, look, address, frames }: App, value: string) {
  const known = lab?.standings().map(({ model }) => model) ?? [];
  const model = known.find((each) => each === value);
  if (model) look.viewport.history = { model };
  else address.problems.push(known.length > 0 ? { name: "model", value, known } : { name: "model" });
  frames.changed("look");
}

/** @param select in the format of `Look.selection` */
function choose(app: App, select: string) {
  const [first = "", ...others] = select.startsWith("node:") ? select.split(",") : [select];
  if (isPickable(first)) {
    app.look.select(null);
    for (const id of first.split(",")) app.look.pick(id);
    return;
  }
  app.look.select(first);
  app.look.viewport.chosen = new Set(others.length ? [app.look.selectedNode ?? 0, ...others.map(Number)] : []);
}

/** The parts of the query that the open run does not have. */
function unlike({ run: { system, views, hidesAnswers } }: App, { view, select, answers }: LookQuery): Problem[] {
  const problems: Problem[] = [];
  if (!system) return problems;
  if (view && !views.some((each) => each === view)) problems.push({ name: "view", value: view, known: views });
  if (answers === "0" && !hidesAnswers) problems.push({ name: "", value: t("This run cannot hide its answers.") });
  const [, nodes] = /^node:(.*)/.exec(select ?? "") ?? [];
  const there = nodes?.split(",").every((node) => system.nodes.some(({ id }) => String(id) === node)) ?? isLinkable(select ?? "");
  if (select && !there) problems.push({ name: "select", value: select });
  return problems;
}

/** One text for all problems. */
export function sentenceOf(problems: Problem[]): string {
  const unknown = [...new Set(problems.filter(({ value }) => value === undefined).map(({ name }) => name))];
  const sentences = problems.flatMap(({ name, value, known }) => {
    if (value === undefined || name === "scenario") return [];
    if (known)
      return t("The URL asks for {name} {value}, but the options are: {known}.", { name, value, known: known.join(", ") });
    if (name === "seed")
      return t("The seed {seed} is not a whole number from 0 to {max}, so the scenario's default is used.", {
        seed: value,
        max: String(SEED_MAX),
      });
    if (name === "select") return t("The URL selects {what}, which this run does not have.", { what: value });
    return value;
  });
  const names =
    unknown.length > 0 && t("The lab does not recognize {name} in the URL, but uses the rest.", { name: list(unknown) });
  return [...new Set([...(names ? [names] : []), ...sentences])].join(" ");
}

function foldedList(problems: Problem[]) {
  if (problems.length === 0) return undefined;
  return html`<details>
    <summary>${t("{n} more {n|part has|parts have} no effect.", { n: problems.length })}</summary>
    <ul tabindex="0">${problems.map(({ value }) => html`<li>${value}</li>`)}</ul>
  </details>`;
}

class Notice extends Part<keyof App> {
  #run = 0;
  #problems: Problem[] = [];
  #done = "";

  setUp() {
    const { app } = this;
    this.#render(null);
    this.on(["open", "branches", "failed", "caption"], () => {
      if (app.run.failure || app.address.problems !== this.#problems || app.run.n !== this.#run || doneIn(app) !== this.#done)
        this.#dismiss();
    });
    this.#keep();
    // Set the text after insertion, so that screen readers announce it.
    requestAnimationFrame(() => this.isConnected && this.show());
  }

  show() {
    this.#keep();
    this.draw();
  }

  /** Ties the notice to the open run and its URL. */
  #keep() {
    this.#run = this.app.run.n;
    this.#problems = this.app.address.problems;
    this.#done = doneIn(this.app);
  }

  draw() {
    const { problems } = this.app.address;
    const { catalogue } = this.app.wasm;
    const folded = problems.filter(({ name }) => name === "file").slice(LISTED);
    const sentence = sentenceOf(problems.filter((problem) => !folded.includes(problem)));
    const scenario = problems.find(({ name }) => name === "scenario")?.value;
    const card = catalogue.find(({ id }) => id === scenario);
    if (!sentence && !card) return this.#dismiss();
    const link = card && html`<a href=${linkTo(card.id)}>${t('Open "{scenario}"', { scenario: card.title })}</a>`;
    this.#render(html`<p>${sentence} ${link}</p>${foldedList(folded)}`);
  }

  #render(text: unknown) {
    render(html`<div role="status">${text}</div>${button(t("Dismiss"), () => this.#dismiss(), { class: "quiet" })}`, this);
  }

  #dismiss() {
    if (this.app.address.problems === this.#problems) this.app.address.problems = [];
    const focused = this.contains(document.activeElement);
    this.remove();
    if (focused) (document.querySelector("netsplit-stage [role=listbox]") as HTMLElement | null)?.focus();
  }
}
customElements.define("netsplit-notice", Notice);

/** Tells whether the user has acted since. */
function doneIn({ lab }: App) {
  return JSON.stringify(lab && branchesOf(lab).map(({ id, current, interventions }) => [id, current, interventions.length]));
}
