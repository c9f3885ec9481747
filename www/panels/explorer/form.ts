/** The controls of a search: method, starting point, goal and bounds. */

import { html } from "lit-html";
import { live } from "lit-html/directives/live.js";
import type { Parts } from "../../app/app.ts";
import { ANY, type Choices, CONDITION, DEPTHS } from "../../app/explorer/choices.ts";
import type { Explorable } from "../../app/explorer/search.ts";
import { pageUrl } from "../../base/download/files.ts";
import { Draft } from "../../base/draft.ts";
import { t } from "../../base/language.ts";
import { capitalized, count, time } from "../../base/words.ts";

type App = Parts<"run" | "explorer">;

/** What the controls offer for the open run. */
export type Offer = Explorable & { properties: { property: string; name: string }[] };

const EXAMPLE = "2 x event world.crashed";

export function controls(app: App, offer: Offer) {
  const { explorer } = app;
  const { method, from, goal } = explorer.choices;
  const cursor = explorer.search && from === "cursor" ? time(explorer.from.at_us) : t("The cursor");
  return html`
    <div class="search-choices">
      ${choice(app, "method", t("Method"), [
        ["guided", t("Guided random")],
        ["systematic", t("Systematic")],
      ])}
      ${choice(app, "from", t("From#search"), [
        ["start", t("The start")],
        ["cursor", cursor],
      ])}
    </div>
    ${choice(app, "goal", t("Look for"), [
      [ANY, t("Any violation")],
      ...offer.properties.map(({ property, name }): [string, string] => [property, t("A violation of {name}", { name })]),
      [CONDITION, t("A condition: can this ever happen?")],
    ])}
    ${goal === CONDITION ? condition(app) : null}
    <p id="search-error" role="alert">${explorer.error}</p>
    ${goal === CONDITION ? html`<p class="muted">${link("reference/scenario-format", t("How to write a condition"))}</p>` : null}
    ${method === "systematic" ? bounds(app, offer) : from === "start" ? varies(app) : null}`;
}

/** Like `manualLink`, as a template that keeps its element and the focus. */
export const link = (page: string, text: string) =>
  html`<a href=${pageUrl(`docs/${page}.html`).href} hreflang="en" target="_blank" rel="noopener">${text}</a>`;

function choice<K extends keyof Choices>(app: App, key: K, label: string, options: [Choices[K], string][]) {
  const { explorer } = app;
  const choose = ({ target }: Event) => {
    const value = options[(target as HTMLSelectElement).selectedIndex]?.[0];
    const condition = explorer.choices.condition || (value === CONDITION && draftOf(app).texts.condition) || "";
    explorer.choose({ condition, [key]: value });
  };
  const option = ([value, text]: [Choices[K], string]) =>
    html`<option value=${String(value)} .selected=${live(value === explorer.choices[key])}>${text}</option>`;
  return html`<label class="field"><span>${label}</span><select name=${key} @change=${choose}>${options.map(option)}</select></label>`;
}

const draftOf = ({ run }: App) => new Draft(`condition ${run.system?.id}`);

function condition(app: App) {
  const { explorer } = app;
  const type = ({ target }: { target: HTMLInputElement }) => {
    draftOf(app).set("condition", target.value);
    explorer.choose({ condition: target.value });
  };
  return html`
    <label class="field">
      <span>${t("Condition")}</span>
      <input name="condition" placeholder=${EXAMPLE} autocomplete="off" autocapitalize="off" spellcheck="false" required
        aria-invalid=${explorer.error !== ""} aria-describedby="search-error" .value=${live(explorer.choices.condition)} @input=${type}>
    </label>`;
}

function bounds(app: App, { sizes, epoch }: Offer) {
  const { choices } = app.explorer;
  const bound = (key: "servers" | "terms" | "crashes" | "losses" | "depth", label: string, usual: (number | null)[]) => {
    const values = [...new Set([...usual, choices[key]])].sort((a, b) => (a ?? Infinity) - (b ?? Infinity));
    return choice(
      app,
      key,
      label,
      values.map((n) => [n, n === null ? t("any#bound") : count(n)]),
    );
  };
  const epochs = epoch && plural(capitalized(epoch));
  return html`
    <div class="search-bounds" role="group" aria-label=${t("Bounds")}>
      ${choices.from === "start" && sizes.length > 0 ? bound("servers", t("Servers"), sizes) : null}
      ${epochs ? bound("terms", epochs, [0, 1, 2, 3, null]) : null}
      ${bound("crashes", t("Crashes"), [0, 1, 2, 3])}
      ${bound("losses", t("Losses"), [0, 1, 2, 3])}
      ${bound("depth", t("Depth"), [...DEPTHS, null])}
    </div>`;
}

/** German has two endings: Terms and Views, but Runden and Epochen. */
const plural = (epoch: string) => (epoch.endsWith("e") ? t("{epoch}s#after e", { epoch }) : t("{epoch}s", { epoch }));

function varies({ explorer }: App) {
  const toggle = ({ target }: Event) => explorer.choose({ varies: (target as HTMLInputElement).checked });
  return html`
    <label class="toggle">
      <input type="checkbox" .checked=${live(explorer.choices.varies)} @change=${toggle}>
      ${t("Also vary size, settings and requests")}
    </label>`;
}
