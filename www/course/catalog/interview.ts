/** The catalog's interview questions. Answers are folded, so that the reader can answer first. */

import { html } from "lit-html";
import { repeat } from "lit-html/directives/repeat.js";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { InterviewGroup, InterviewQuestion } from "../../netsplit.js";
import { cardsOf, type Host, minutesOf, picture, scenarioLink } from "./cards.ts";

/** The ids of the unfolded questions. They outlast the catalog, so that a reader who returns from an experiment can read on. */
const unfolded = new Set<string>();

export function interviewSection(host: Host) {
  const group = ({ name, about, questions }: InterviewGroup) => html`
    <section>
      <h4>${name}</h4>
      <p>${about}</p>
      ${questionList(host, questions)}
    </section>`;
  return html`
    <section class="interview">
      <h3>${t("Interview questions")}</h3>
      ${host.app.wasm.tools?.interview()?.map(group)}
    </section>`;
}

export const questionList = (host: Host, questions: InterviewQuestion[]) =>
  html`<ul>${repeat(
    questions,
    ({ id }) => id,
    (each) => html`<li>${question(host, each)}</li>`,
  )}</ul>`;

function question(host: Host, entry: InterviewQuestion) {
  const remember = ({ target }: Event) =>
    (target as HTMLDetailsElement).open ? unfolded.add(entry.id) : unfolded.delete(entry.id);
  return html`
    <details class="interview-question" ?open=${unfolded.has(entry.id)} @toggle=${remember}>
      <summary>${entry.question}</summary>
      <div class="interview-body">
        <div class="interview-answer">
          <h5>${t("A strong answer")}</h5>
          <p>${entry.answer}</p>
          ${entry.often_said ? correction(entry) : null}
          <h5>${t("The interviewer's next question")}</h5>
          <details>
            <summary>${entry.follow_up}</summary>
            <p>${entry.follow_up_answer}</p>
          </details>
        </div>
        ${experiment(host, entry)}
      </div>
    </details>`;
}

const correction = ({ often_said, in_fact }: InterviewQuestion) => html`
  <div class="interview-correction">
    <p><strong>${t("Often said:")}</strong> ${often_said}</p>
    <p><strong>${t("In fact:")}</strong> ${in_fact}</p>
  </div>`;

function experiment(host: Host, entry: InterviewQuestion) {
  return cardsOf(host.app, [entry.scenario]).map((card) => {
    const content = html`${picture(host, card)}
      <strong>${unbroken(card.title)}</strong>
      <span>${unbroken(entry.experiment)}</span>
      <span class="interview-run">${t("Run the experiment")} <span>${minutesOf(card)}</span></span>`;
    return html`<div class="card">${scenarioLink(host, card, content)}</div>`;
  });
}
