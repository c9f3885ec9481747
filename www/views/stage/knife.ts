/** Cuts the network along a dragged line. While the pointer moves, the picture shows both sides and the run is paused. */

import { t } from "../../base/language.ts";
import { openMenu } from "../../ui/menu.ts";
import { applyCut, cutAlong, nodesOn } from "../actions/cutting.ts";
import { mapPlacesOf, placesOf } from "./places.ts";
import type { Stage } from "./stage.ts";

type Point = { x: number; y: number };

/** The distance in pixels from the lowest place on a map to the lanes below it. */
const MAP_MARGIN = 30;

/** One drag, from its first move to its release. */
export class Knife {
  /** The line of the partition from before the drag, which returns if the drag cuts nothing. */
  readonly #earlierLine;
  /** The nodes as they stood when the drag began. */
  readonly #places;
  readonly #mapPlaces;

  constructor(
    private readonly stage: Stage,
    private readonly from: Point,
  ) {
    this.#earlierLine = this.#viewport.cutLine;
    this.#places = placesOf(stage);
    this.#mapPlaces = mapPlacesOf(stage);
  }

  get #viewport() {
    return this.stage.app.look.viewport;
  }

  #cutTo(to: Point) {
    const nodes = (this.stage.app.run.system?.nodes ?? []).map(({ id }) => id);
    const reachesMap = this.#mapPlaces.some(({ y }) => Math.min(this.from.y, to.y) < y + MAP_MARGIN);
    return cutAlong(reachesMap ? this.#mapPlaces : this.#places, nodes, this.from, to);
  }

  /** Shows the sides that a release at this point would part. Returns whether there are two. */
  aim(to: Point) {
    const cut = this.#cutTo(to);
    const { width, height } = this.stage.options();
    this.#viewport.aimed = cut ? [nodesOn(cut, 0), nodesOn(cut, 1)] : null;
    this.#viewport.cutLine = cut ? [this.from.x / width, this.from.y / height, to.x / width, to.y / height] : this.#earlierLine;
    this.stage.app.changed("look");
    return cut !== null;
  }

  /** @param pointer the same point on the page */
  release(to: Point, pointer: DOMRect) {
    const { app } = this.stage;
    const cut = this.#cutTo(to);
    this.aim(to);
    this.#viewport.aimed = null;
    if (this.#places.length === 0) this.#offerCluster(pointer);
    else if (!cut) app.caption.say(this.#hint());
    else if (app.look.cut) app.look.setCut(cut);
    else applyCut(app, cut);
  }

  #hint() {
    const hasLanes = this.#places.some(({ width, height }) => width > 0 || height > 0);
    if (hasLanes) return t("To split the network, drag along the gap between two lanes.");
    return t("To split the network, drag the line between its nodes.");
  }

  #offerCluster(at: DOMRect) {
    const { look, run, caption } = this.stage.app;
    const text = t("A line cannot split the network in this view.");
    caption.say(text);
    if (look.figure || look.viewFixed || !run.offersView("cluster")) return;
    // The click that follows the release would close the menu.
    setTimeout(() => openMenu(text, [{ label: t("Show the cluster"), run: () => look.setView("cluster") }], at));
  }

  cancel() {
    this.#viewport.aimed = null;
    this.#viewport.cutLine = this.#earlierLine;
    this.stage.app.changed("look");
  }
}
