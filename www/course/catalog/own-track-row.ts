/** The opened track of a lecturer, as the catalog shows it above the course. */

import { html } from "lit-html";
import { linkTo, linkToSection } from "../../app/address/address.ts";
import { canOpen, closeTrack, type Item, idOf, nameOf, OWN_TRACK, openedTrack, titleOf } from "../../app/progress/own-track.ts";
import { followTrack } from "../../app/progress/path.ts";
import { isFinished } from "../../app/progress/progress.ts";
import { t } from "../../base/language.ts";
import { list, unbroken } from "../../base/words.ts";
import { button } from "../../ui/templates.ts";
import { cardsOf, type Host, kinds, tick } from "./cards.ts";
import { editTrack } from "./own-track-editor.ts";

export function ownTrackRow(host: Host) {
  const track = openedTrack();
  if (!track) return null;
  const { wasm } = host.app;
  const items = track.items.filter((item) => canOpen(wasm, item));
  const missing = track.items.filter((item) => !items.includes(item)).map((item) => titleOf(wasm, item));
  const left = items.filter((item) => !isFinished(idOf(item)));
  const n = items.length - left.length;
  const [next] = left;
  const edit = (event: MouseEvent) => {
    editTrack(track);
    host.enter(event, "own");
  };
  const close = () => {
    closeTrack();
    host.draw();
    document.querySelector<HTMLElement>("dialog .course button")?.focus();
  };
  return html`
    <section class="own-track" aria-labelledby="own-track-title">
      <div class="row">
        <h3 id="own-track-title">${nameOf(track)}</h3>
        <p>${t("You have finished {n} of {all}.", { n, all: items.length })}</p>
        <span class="space"></span>
        ${next ? link(host, next, n > 0 ? t("Continue") : t("Start#track"), "own-track-action") : null}
      </div>
      <ol class="variant-list">${items.map((item, at) => entry(host, item, at + 1, item === next))}</ol>
      ${missing.length > 0 ? html`<p role="status">${t("This version of the lab cannot open: {items}. Next leaves {n|it|them} out.", { items: list(missing), n: missing.length })}</p>` : null}
      <div class="row">
        <small>${t("This track came from a link.")}</small>
        <a href=${linkToSection("own")} @click=${edit}>${t("Edit a copy")}</a>
        ${button(t("Remove from this page"), close, { class: "quiet" })}
      </div>
    </section>`;
}

function entry(host: Host, item: Item, number: number, isNext: boolean) {
  const finished = isFinished(idOf(item));
  const [card] = cardsOf(host.app, [idOf(item)]);
  const kind = card && card.kind !== "lesson" ? `${kinds()[card.kind]}: ` : "";
  const content = html`${finished ? tick() : html`<span class="dot ${isNext ? "next" : ""}" aria-hidden="true">${number}</span>`}
    <strong>${unbroken(titleOf(host.app.wasm, item))}</strong>
    <span class="card-text">${card ? unbroken(kind + card.question) : t("A lesson written for this track")}</span>
    ${finished ? html`<span class="hidden">${t("Finished")}</span>` : null}`;
  return html`<li>${link(host, item, content)}</li>`;
}

function link(host: Host, item: Item, content: unknown, kind = "") {
  const choose = (event: MouseEvent) => {
    followTrack(OWN_TRACK);
    host.choose(event, idOf(item));
  };
  return html`<a class=${kind} href=${linkTo(idOf(item))} @click=${choose}>${content}</a>`;
}
