/**
 * `<netsplit-turn>`: the form in which the user decides what a traitor tells each receiver of a message. It lies over the view's
 * shape `turn` if there is one. Otherwise, and always in presentations and embeds, it is docked beside or below the stage.
 */

import { html, nothing, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import { Part } from "../../app/elements/part.ts";
import { t } from "../../base/language.ts";
import type { Choice, Lab, Turn } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { button } from "../../ui/templates.ts";
import { lieLow } from "../actions/traitor.ts";
import type { Stage } from "./stage.ts";

/** More receivers than this get a row that chooses for all of them. */
const FEW = 4;
/** The smallest shape that holds the form, in pixels. */
const LEAST = { width: 320, height: 200 };
/** A narrower form has small text and margins, in logical pixels. */
const ROOMY = 420;

class TurnForm extends Part<"settings" | "run" | "caption" | "time" | "actions" | "look"> {
  #turn: Turn | null = null;
  #forges = false;
  /** The element that had the focus before the form took it. */
  #back: Element | null = null;
  /** The run and view for which the form was docked. It keeps its room between turns, so that the stage stays still. */
  #dockedIn = "";

  get #stage() {
    return this.parentElement?.querySelector(":scope > netsplit-stage") as Stage;
  }

  setUp() {
    this.hidden = true;
    this.on(["open", "moment", "look", "mode", "settings", "caption"], () => this.#draw());
    this.on(["turn"], () => this.#focus());
    this.#draw();
  }

  #draw() {
    const { lab, run, look, caption } = this.app;
    const yields = look.cut !== null || caption.showsResult;
    const offered = run.playing || run.busy || yields ? null : (lab?.turn() ?? null);
    // In the past, a different answer starts a branch.
    const turn = offered && (offered.waits || !lab?.cursor().at_end) ? offered : null;
    if (JSON.stringify(turn) !== JSON.stringify(this.#turn)) this.#begin(turn);
    const keepsRoom = this.#dockedIn === `${run.n} ${look.view}` && !yields;
    const writer = turn || !keepsRoom ? undefined : lab?.traitors().find(({ conduct }) => conduct === "write");
    const hadFocus = this.contains(document.activeElement);
    render(turn ? this.#form(turn) : writer ? this.#idle(writer.node) : null, this);
    this.hidden = !turn && !writer;
    if (turn) this.#place(turn);
    else if (!writer) this.#leave();
    if (hadFocus && !this.contains(document.activeElement)) this.#giveFocusBack();
  }

  /** Every receiver starts with the lie of the lesson's step, or else with its first choice, the truth. */
  #begin(turn: Turn | null) {
    this.#turn = turn;
    this.#forges = false;
    const lies = new Map(turn ? suggestedLies(this.app.run.need()) : []);
    const first = ({ node, choices }: Turn["receivers"][number]) =>
      choices.find(({ lie, forged }) => !forged && lie === lies.get(node)) ?? choices[0];
    this.app.look.viewport.choices = new Map(turn?.receivers.map((receiver) => [receiver.node, first(receiver)?.lie ?? ""]));
    this.app.changed("look");
  }

  #form(turn: Turn) {
    const all = turn.receivers.flatMap(({ choices }) => choices);
    const forge = html`<button type="button" aria-pressed=${this.#forges} @click=${() => this.#toggleForging()}>${t("Forge…")}</button>`;
    return html`
      <form aria-labelledby="turn-question" aria-describedby="turn-about" @submit=${(event: Event) => this.#send(event, turn)}>
        <div class="turn-head" @click=${() => this.#reveal()}>
          <h2 id="turn-question">${icon("pause")}${turn.question}</h2>
          <p id="turn-about">${turn.about}${turn.waits ? null : html`. ${t("Any action here starts a new branch.")}`}</p>
        </div>
        <div class="turn-rows">
          ${turn.receivers.length > FEW ? this.#row(t("Everyone"), turn.receivers, forEveryone(all)) : null}
          ${turn.receivers.map((receiver) => this.#row(receiver.name, [receiver], receiver.choices))}
        </div>
        <div class="row">
          <button type="submit" class="primary">${t("Send and continue")}</button>
          ${all.some(({ forged }) => forged) ? forge : null}
          ${button(t("Stop lying"), () => this.#stopLying(turn), { class: "quiet", hidden: !this.app.run.limits.offers("traitor") })}
        </div>
      </form>`;
  }

  #idle(node: number) {
    const name = this.app.run.system?.nodes[node]?.name ?? "";
    return html`
      <div class="turn-idle">
        <p>${t("The run stops when {node} sends its next message.", { node: name })}</p>
        ${button(t("Stop lying"), () => this.app.actions.act(lieLow(node)), { class: "quiet", hidden: !this.app.run.limits.offers("traitor") })}
      </div>`;
  }

  #row(name: string, receivers: Turn["receivers"], choices: Choice[]) {
    const radio = ({ lie, text, hue }: Choice) => {
      const nodes = receivers.filter(({ choices }) => choices.some((each) => each.lie === lie)).map(({ node }) => node);
      const checked = nodes.every((node) => this.app.look.viewport.choices.get(node) === lie);
      return html`
        <label data-hue=${hue ?? nothing}>
          <input type="radio" name="turn ${name}" .checked=${live(checked)} @change=${() => this.#choose(nodes, lie)} />${text}
        </label>`;
    };
    return html`
      <div role="radiogroup" aria-label=${name} ?data-everyone=${receivers.length > 1}>
        <b aria-hidden="true">${name}</b>
        <div>${choices.filter(({ forged }) => this.#forges || !forged).map(radio)}</div>
      </div>`;
  }

  #choose(nodes: number[], lie: string) {
    for (const node of nodes) this.app.look.viewport.choices.set(node, lie);
    this.app.changed("look");
  }

  /** A hidden forgery must not be sent, so hiding takes it back. */
  #toggleForging() {
    this.#forges = !this.#forges;
    const chosen = this.app.look.viewport.choices;
    for (const { node, choices } of this.#turn?.receivers ?? [])
      if (choices.some(({ lie, forged }) => forged && lie === chosen.get(node))) chosen.set(node, choices[0]?.lie ?? "");
    this.app.changed("look");
    this.#draw();
    this.#reveal();
  }

  #send(event: Event, { node }: Turn) {
    event.preventDefault();
    if (this.app.actions.act({ traitor: { node, act: { tell: [...this.app.look.viewport.choices] } } })) this.#playOn();
  }

  /** Drafts that still wait would be dropped, so they are sent truthfully first. */
  #stopLying({ node, drafts }: Turn) {
    const truths = Array.from({ length: drafts }, () => ({ traitor: { node, act: { tell: [] } } }));
    if (this.app.actions.actAll([...truths, lieLow(node)])) this.#playOn();
  }

  #playOn() {
    this.#begin(null);
    this.app.time.playOn();
  }

  #place({ receivers }: Turn) {
    const stage = this.#stage;
    const { run, look, settings } = this.app;
    const shape = stage.closest("[data-split], [data-embed], [data-present]") ? undefined : this.#shapeIn(stage);
    const region = (this.parentElement as HTMLElement).getBoundingClientRect();
    this.dataset.place = shape ? "over" : region.width > region.height ? "side" : "below";
    this.#dockedIn = shape ? "" : `${run.n} ${look.view}`;
    const { left, top, height } = stage.getBoundingClientRect();
    const { zoom } = settings;
    this.toggleAttribute("data-tight", receivers.length > FEW || (shape?.width ?? this.offsetWidth / zoom) < ROOMY);
    const box = {
      left: left - region.left + (shape?.x ?? 0) * zoom,
      top: top - region.top + (shape?.y ?? 0) * zoom,
      width: (shape?.width ?? 0) * zoom,
      height: shape ? shape.height * zoom : height,
      "own-height": this.offsetHeight,
    };
    for (const [name, pixels] of Object.entries(box)) this.style.setProperty(`--${name}`, `${Math.round(pixels)}px`);
  }

  /** A phone's page returns to the story, which the form has scrolled away. */
  #leave() {
    if (this.dataset.place === "below") scrollTo(0, 0);
    this.#dockedIn = this.dataset.place = "";
  }

  #shapeIn(stage: Stage) {
    const box = stage.getBoundingClientRect();
    // A form at the side narrows the stage, and the narrower picture may lack the shape.
    const docked = this.dataset.place === "side" ? this.offsetWidth : 0;
    const [width = 0, height = 0] = [box.width + docked, box.height].map((side) => Math.round(side / this.app.settings.zoom));
    const options = { ...stage.options(), width, height };
    const shape = stage.isDiagram ? undefined : this.app.lab?.targets(stage.view, options).find(({ id }) => id === "turn");
    const isInView = shape && Math.min(shape.x, shape.y, width - shape.x - shape.width, height - shape.y - shape.height) >= 0;
    return isInView && shape.width >= LEAST.width && shape.height >= LEAST.height ? shape : undefined;
  }

  #focus() {
    this.#draw();
    if (!this.#turn || document.querySelector("dialog")) return;
    if (!this.contains(document.activeElement)) this.#back = document.activeElement;
    this.querySelector<HTMLElement>("input:checked")?.focus({ preventScroll: true });
    this.#reveal();
  }

  /** Scrolls a phone's page until the form ends above the time bar and the panel, which cover its lower part. */
  #reveal() {
    if (this.dataset.place !== "below") return;
    this.parentElement?.scrollTo(0, this.offsetTop);
    const { left, height } = this.getBoundingClientRect();
    // The form may be stuck above its place, which is below the caption.
    const top = this.previousElementSibling?.getBoundingClientRect().bottom ?? 0;
    const covers = [...document.querySelectorAll("netsplit-time, netsplit-panel:not([hidden])")].map((each) =>
      each.getBoundingClientRect(),
    );
    const limit = Math.min(innerHeight, ...covers.filter((cover) => cover.left <= left).map((cover) => cover.top));
    scrollBy(0, Math.min(top, Math.max(0, top + height - limit)));
  }

  #giveFocusBack() {
    const back = this.#back instanceof HTMLElement && this.#back !== document.body && this.#back.checkVisibility();
    (back ? (this.#back as HTMLElement) : document.querySelector<HTMLElement>("button.play"))?.focus({ preventScroll: true });
  }
}
customElements.define("netsplit-turn", TurnForm);

/** What the lesson's open step tells each receiver. */
function suggestedLies(lab: Lab) {
  const [action] = lab.steps().flatMap(({ actions }) => actions);
  const act = typeof action === "object" && "traitor" in action && action.traitor.act;
  return typeof act === "object" && "tell" in act ? act.tell : [];
}

/** One choice per lie. It keeps its label only if that is the same for all receivers. */
function forEveryone(all: Choice[]): Choice[] {
  const firsts = all.filter((choice, n) => all.findIndex(({ lie }) => lie === choice.lie) === n);
  return firsts.map((first) =>
    all.every(({ lie, text }) => lie !== first.lie || text === first.text) ? first : { ...first, text: first.name, hue: null },
  );
}
