/** `<netsplit-service>`: what clients get at the cursor, and why. A pair has a card for each run. A typed question has its answer here. */

import { Part } from "../../app/elements/part.ts";
import { famousFailureOf } from "../../app/run/famous-failure.ts";
import { givenAnswer } from "../../app/run/given.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Lab, Service } from "../../netsplit.js";

/** A state is announced once it has lasted this long, so that fast playback does not flood a screen reader. */
const ANNOUNCE_MS = 800;
/** The time between two drawings during playback. */
const DRAW_MS = 125;

class ServiceCard extends Part<"run" | "caption" | "actions" | "look"> {
  #cards = h("div", { class: "service-cards", role: "group" });
  /** The cards count seconds and events, so only this element is a live region. */
  #status = h("p", { role: "status", class: "hidden" });
  #services: Service[] = [];
  #isAnswer = false;
  #hesitates = false;
  #drawnAt = 0;
  #announced = "";
  #timer: ReturnType<typeof setTimeout> | undefined;

  setUp() {
    this.append(this.#cards, this.#status);
    // An action, or a key event in the caption, reaches the card in the same frame as the picture.
    this.on(["open", "branches", "look"], () => this.#draw());
    this.on(["caption"], () => this.app.caption.current.event?.weighty && this.#draw());
    this.on(["moment"], () => this.#follow());
    this.#draw();
    this.#announced = this.#outages;
  }

  tearDown() {
    clearTimeout(this.#timer);
  }

  get #outages() {
    return this.#isAnswer ? spoken(this.#services) : outagesOf(this.#services);
  }

  #follow() {
    const { playing } = this.app.run;
    if (!playing || performance.now() - this.#drawnAt >= DRAW_MS) this.#draw(playing);
  }

  #draw(isPlaying = false) {
    this.#drawnAt = performance.now();
    const { lab } = this.app;
    if (!lab) return;
    const before = this.#outages;
    const answer = givenAnswer(this.app);
    const services = answer ? [neutral(answer.headline, answer.reason)] : this.#servicesOf(lab);
    // During playback a new outage waits for one more drawing, so that an answer that is barely late causes no flash.
    this.#hesitates = isPlaying && !this.#hesitates && !/partial|down/.test(before) && outagesOf(services) !== before;
    if (this.#hesitates) return;
    this.#services = services;
    this.#isAnswer = answer !== null;
    this.toggleAttribute("data-answer", this.#isAnswer);
    const name = this.app.run.isMadeLesson ? t("Current status") : t("What clients get now");
    this.#cards.ariaLabel = answer ? t("The question") : name;
    redraw(this.#cards, this.#services.length, () => this.#services.map(emptyCard));
    for (const [n, service] of this.#services.entries()) fill(this.#cards.children[n] as HTMLElement, service);
    if (this.#outages === before) return;
    if (this.app.look.hidesAnswers) setText(this.#status, "");
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#announce(), ANNOUNCE_MS);
  }

  #servicesOf(lab: Lab) {
    if (this.app.look.hidesAnswers) return [neutral(t("The answers are hidden"), "")];
    const famousFailure = this.#endedFamousFailure;
    if (famousFailure) return [neutral(famousFailure.title, t("Paused at the result. Press Play to continue."))];
    const runs = this.app.run.isPair ? (["first", "second"] as const) : (["first"] as const);
    return runs.flatMap((run) => lab.service(run) ?? []);
  }

  /** At its last frame, the callout and the panel tell the result. A calm status could contradict them. */
  get #endedFamousFailure() {
    return this.app.caption.ending === null ? undefined : famousFailureOf(this.app.run);
  }

  #announce() {
    if (this.#outages === this.#announced) return;
    this.#announced = this.#outages;
    setText(this.#status, spoken(this.#services));
  }
}

const spoken = (services: Service[]) => services.map(({ headline, reason }) => `${headline}. ${reason}`).join(" ");

const neutral = (headline: string, reason: string): Service => ({ state: "up", harm: false, headline, reason });

/** A key for the states. Whether a working service is in use is no news. */
const outagesOf = (services: Service[]) =>
  services.map(({ state }) => (state === "partial" || state === "down" ? state : "up")).join();

const emptyCard = () =>
  h("div", { class: "service-card" }, h("p", { class: "service-headline" }), h("p", { class: "service-reason" }));

/** Keeps the card's elements, and so a screen reader's position in them. */
function fill(card: HTMLElement, { state, harm, headline, reason }: Service) {
  card.dataset.state = state;
  card.toggleAttribute("data-harm", harm);
  setText(card.firstElementChild as Element, headline);
  setText(card.lastElementChild as Element, unbroken(reason));
}

customElements.define("netsplit-service", ServiceCard);
