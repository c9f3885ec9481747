// @ts-check
/**
 * `<netsplit-notice>`: reports the invalid parts of the URL above the caption, until the user dismisses it, acts, or opens
 * another URL.
 *
 * @typedef {import("./app.js").App} App
 * @typedef {import("./address.js").Look} Look
 * @typedef {import("./address.js").Problem} Problem
 */
import { linkTo, SEED_MAX } from "./address.js";
import { branchesOf } from "./branches.js";
import { h, redraw } from "./dom.js";
import { t } from "./language.js";
import { Part } from "./part.js";
import { list } from "./words.js";

/** What can be selected, as the lab names it; nodes are counted. */
const SELECTABLE = /^(node|message|link|entry|event|edge):./;

/** @param {App} app says what is wrong by now @param {Look} [look] that the address asks for: what it selects is selected */
export function showNotice(app, look) {
  const more = look ? unlike(app, look) : [];
  app.problems.push(...more);
  if (look?.select && !more.some(({ name }) => name === "select")) choose(app, look.select);
  if (app.problems.length === 0 || app.failure) return;
  const there = document.querySelector("netsplit-notice");
  if (there instanceof Notice) return there.show();
  document.querySelector("netsplit-caption")?.before(document.createElement("netsplit-notice"));
}

/** @param {App} app @param {string} select as `App.selection` names it */
function choose(app, select) {
  const [first = "", ...others] = select.startsWith("node:") ? select.split(",") : [select];
  app.select(first);
  app.sight.chosen = new Set(others.length ? [app.selectedNode ?? 0, ...others.map(Number)] : []);
}

/** @param {App} app @param {Look} look what of it the open run does not have @returns {Problem[]} */
function unlike({ system }, { view, select }) {
  /** @type {Problem[]} */
  const problems = [];
  if (!system) return problems;
  if (view && !system.views.some((each) => each === view)) problems.push({ name: "view", value: view, known: system.views });
  const [, nodes] = /^node:(.*)/.exec(select ?? "") ?? [];
  const there = nodes?.split(",").every((node) => system.nodes.some(({ id }) => String(id) === node)) ?? SELECTABLE.test(select ?? "");
  if (select && !there) problems.push({ name: "select", value: select });
  return problems;
}

/** @param {Problem[]} problems @returns {string} all of them */
export function sentenceOf(problems) {
  const unknown = [...new Set(problems.filter(({ value }) => value === undefined).map(({ name }) => name))];
  const sentences = problems.flatMap(({ name, value, known }) => {
    if (value === undefined || name === "scenario") return [];
    if (known) return t("The URL asks for {name} {value}, but the options are: {known}.", { name, value, known: known.join(", ") });
    if (name === "seed") return t("The seed {seed} is not a whole number from 0 to {max}, so the scenario's default is used.", { seed: value, max: String(SEED_MAX) });
    if (name === "select") return t("The URL selects {what}, which this run does not have.", { what: value });
    return value;
  });
  const names = unknown.length > 0 && t("The lab does not recognize {name} in the URL, but uses the rest.", { name: list(unknown) });
  return [...new Set([...(names ? [names] : []), ...sentences])].join(" ");
}

class Notice extends Part {
  #text = h("p", { role: "status" });
  #run = 0;
  /** @type {Problem[]} */
  #problems = [];
  #done = "";

  setUp() {
    const { app } = this;
    this.append(this.#text, h("button", { type: "button", class: "quiet", onclick: () => this.#dismiss() }, t("Dismiss")));
    this.on(["open", "branches", "failed", "caption"], () => {
      if (app.failure || app.problems !== this.#problems || app.run !== this.#run || doneIn(app) !== this.#done) this.#dismiss();
    });
    this.#keep();
    // Said once it stands in the page: then it is heard, too.
    requestAnimationFrame(() => this.show());
  }

  show() {
    this.#keep();
    this.draw();
  }

  /** Stands for the open run and its address from now on. */
  #keep() {
    this.#run = this.app.run;
    this.#problems = this.app.problems;
    this.#done = doneIn(this.app);
  }

  draw() {
    const { problems, catalogue } = this.app;
    const sentence = sentenceOf(problems);
    const scenario = problems.find(({ name }) => name === "scenario")?.value;
    const card = catalogue.find(({ id }) => id === scenario);
    if (!sentence && !card) return this.#dismiss();
    redraw(this.#text, [sentence, card?.title], () => [
      sentence,
      " ",
      card && h("a", { href: linkTo(card.id) }, t("Open \"{scenario}\"", { scenario: card.title })),
    ]);
  }

  #dismiss() {
    if (this.app.problems === this.#problems) this.app.problems = [];
    const focused = this.contains(document.activeElement);
    this.remove();
    if (focused) /** @type {HTMLElement | null} */ (document.querySelector("netsplit-stage [role=listbox]"))?.focus();
  }
}
customElements.define("netsplit-notice", Notice);

/** @param {App} app tells whether the user has acted since */
function doneIn({ lab }) {
  return JSON.stringify(lab && branchesOf(lab).map(({ id, current, interventions }) => [id, current, interventions.length]));
}
