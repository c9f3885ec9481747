/** The ways on from the end of a story: Next, the playground, and related scenarios with the sources. */

import { linkTo, linkToSection } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { type WayOn, whereNext } from "../../app/progress/next.ts";
import { idOfRun, isChallenge, itemOf, titleOf } from "../../app/progress/own-track.ts";
import { currentTrack, followTrack, placeInWords } from "../../app/progress/path.ts";
import { isFinished } from "../../app/progress/progress.ts";
import { type Child, h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { ScenarioText } from "../../netsplit.js";

type App = Parts<"wasm" | "run">;

/** The link of class `next`. An embed with limits has none, because they were chosen for this scenario. */
export function nextLink(app: App, scenario: ScenarioText, label = t("Next:")): HTMLElement | null {
  if (!app.run.offersLinks) return null;
  const { way, next } = successors(app, scenario);
  const onclick = () => way?.track && followTrack(way.track.id);
  const to = (href: string, title: string) => h("a", { class: "next", key: "next", href, onclick }, label, " ", unbroken(title));
  if (!next) return way && to(linkToSection("interview"), t("Interview questions"));
  const title = titleOf(app.wasm, itemOf(next));
  return to(linkTo(next), isChallenge(app.wasm, next) ? t("{title} (challenge)", { title }) : title);
}

/** The link to the playground of the scenario's system. Like Next, it would leave an embed's limits behind. */
export function playgroundLink(app: App, scenario: ScenarioText): HTMLElement | null {
  const playground = app.wasm.course.playgrounds.find(({ system }) => system === scenario.system);
  if (!playground || !app.run.offersLinks) return null;
  const label = t("Open the playground: {name}", { name: playground.name });
  return h("a", { class: "to-playground", key: "playground", href: linkTo(playground.id) }, label);
}

/** The reader's place in the track, the scenarios that Next does not lead to, and the sources. */
export function related(app: App, scenario: ScenarioText): HTMLElement {
  const linksSources = scenario.id !== "" && app.run.allowsLinks;
  return h(
    "div",
    { class: "related" },
    app.run.offersLinks && otherWays(app, scenario),
    titledList("sources", t("Sources"), linksSources ? scenario.sources.map(linkedSource) : scenario.sources),
  );
}

/** Only for a built-in scenario: a file may cite another work of the same author and year. */
function linkedSource(citation: string) {
  const source = document.createElement("netsplit-source");
  source.textContent = citation;
  return source;
}

/** A lesson file outside a track has no way through the course, and names its own successor. */
function successors(app: App, scenario: ScenarioText) {
  const way = idOfRun(app) === "" ? null : whereNext(app);
  const named = scenario.next.filter((id) => app.wasm.catalogue.some((card) => card.id === id));
  return { way, named, next: way ? way.next : named[0] };
}

function otherWays(app: App, scenario: ScenarioText) {
  const { listed, course } = app.wasm;
  const { way, named, next } = successors(app, scenario);
  const parent = listed.find(({ id }) => id === scenario.id)?.parent;
  const variants = listed.filter((card) => card.parent === scenario.id).map(({ id }) => id);
  const others = named.filter((id) => ![next, parent, ...variants, ...course.unlisted].includes(id) && !(way && isFinished(id)));
  const links = (ids: string[]) => ids.map((id) => link(app, id));
  const section = (name: string, text: string) => way?.isPastLessons && h("a", { href: linkToSection(name) }, text);
  const place = way && whereYouAre(app, way);
  return [
    place && h("p", { class: "place" }, place),
    parent && h("p", null, t("A variant of:"), " ", link(app, parent)),
    titledList("variants", t("{n} {n|variant|variants} of this lesson", { n: variants.length }), links(variants)),
    titledList("see-also", t("See also"), [
      ...links(others),
      next && section("interview", t("Interview questions")),
      section("incidents", t("Real incidents")),
    ]),
  ];
}

/** The reader's position, and the track that Next enters if that is another one. */
function whereYouAre(app: App, { track, finished, isPastLessons, isCourseFinished }: WayOn) {
  if (isPastLessons && isCourseFinished) return t("You have finished all lessons of the course.");
  const from = currentTrack(app);
  const place = placeInWords(app) ?? "";
  if (!track || track.id === from?.id) return place;
  const left = from?.lessons.length === finished.length ? t("Finished: {track}.", { track: from.name }) : place && `${place}.`;
  return `${left} ${t("Next track: {track}.", { track: track.name })}`.trim();
}

function titledList(kind: string, title: string, entries: Child[]) {
  const items = entries.filter(Boolean).map((entry) => h("li", null, entry));
  return items.length > 0 && h("div", { class: kind }, h("b", null, title), h("ul", { "aria-label": title }, items));
}

const link = (app: App, id: string) => h("a", { href: linkTo(id) }, unbroken(titleOf(app.wasm, id)));
