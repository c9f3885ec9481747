/** The links at the end of a story: Next, the track's challenge, related scenarios and the sources. */

import { CATALOGUE, linkTo } from "../app/address.ts";
import type { App } from "../app/app.ts";
import { type WayOn, whereNext } from "../course/next.ts";
import { idOfRun, itemOf, titleOf } from "../course/own-track.ts";
import { currentTrack, followTrack, placeInWords } from "../course/path.ts";
import { isFinished } from "../course/progress.ts";
import type { ScenarioText } from "../netsplit.js";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";

/** The link with the class `next` is the one to make the main button. */
export function onward(app: App, scenario: ScenarioText) {
  const sources = scenario.sources.length > 0 && h("p", { class: "sources" }, scenario.sources.join("; "));
  // An embed's limits were chosen for this scenario.
  if (!app.run.limits.isFree) return [sources];
  const { catalogue } = app.wasm;
  // A lesson file outside a track names its own successor.
  const way = idOfRun(app) === "" ? null : whereNext(app);
  const named = scenario.next.filter((id) => catalogue.some((card) => card.id === id));
  const next = way ? way.next : named[0];
  const parent = catalogue.find(({ id }) => id === scenario.id)?.parent;
  const variants = catalogue.filter((card) => card.parent === scenario.id).map(({ id }) => id);
  const others = named.filter((id) => ![next, parent, ...variants].includes(id) && !(way && isFinished(id)));
  return [
    ...(way ? alongTrack(app, way) : [next && nextLink(app, next)]),
    others.length > 0 && h("p", null, t("Or:"), " ", ...others.flatMap((id, n) => [n > 0 && ", ", link(app, id)]), "."),
    parent && h("p", null, t("A variant of:"), " ", link(app, parent)),
    variants.length > 0 &&
      h(
        "details",
        { class: "variants" },
        h("summary", null, t("{n} {n|variant|variants} of this lesson", { n: variants.length })),
        h(
          "ul",
          null,
          variants.map((id) => h("li", null, link(app, id))),
        ),
      ),
    sources,
  ];
}

function alongTrack(app: App, way: WayOn) {
  const { next, track, challenge, isPastLessons } = way;
  const place = whereYouAre(app, way);
  const section = (name: string, text: string, kind?: string) =>
    h("a", { class: kind, href: `${CATALOGUE}?section=${name}` }, text);
  return [
    place !== "" && h("p", { class: "place" }, place),
    next && nextLink(app, next, track?.id),
    challenge &&
      h("a", { class: "track-challenge", href: linkTo(challenge) }, t("Challenge:"), " ", titleOf(app.wasm, challenge)),
    isPastLessons && section("interview", t("Interview questions"), next ? undefined : "next"),
    isPastLessons && section("incidents", t("Real incidents")),
  ];
}

/** The reader's position, and the track that Next enters if that is another one. */
function whereYouAre(app: App, { track, isPastLessons, isTrackFinished, isCourseFinished }: WayOn) {
  if (isPastLessons && isCourseFinished) return t("You have finished all lessons of the course.");
  const from = currentTrack(app);
  const place = placeInWords(app) ?? "";
  if (!track || track.id === from?.id) return place;
  const left = from && isTrackFinished ? t("Finished: {track}.", { track: from.name }) : place && `${place}.`;
  return `${left} ${t("Next track: {track}.", { track: track.name })}`.trim();
}

function nextLink(app: App, id: string, trackId?: string) {
  const onclick = () => trackId && followTrack(trackId);
  return h("a", { class: "next", key: "next", href: linkTo(id), onclick }, t("Next:"), " ", titleOf(app.wasm, itemOf(id)));
}

const link = (app: App, id: string) => h("a", { href: linkTo(id) }, titleOf(app.wasm, id));
