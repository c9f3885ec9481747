/** Cuts the network along a dragged line. While the pointer moves, the picture shows both sides and the run is paused. */

import { t } from "../../base/language.ts";
import { applyCut, cutAlong, nodesOn } from "../actions/cutting.ts";
import type { Stage } from "./stage.ts";

type Point = { x: number; y: number };

/** One drag, from its first move to its release. */
export class Knife {
  /** The line of the partition from before the drag, which returns if the drag cuts nothing. */
  readonly #earlierLine;

  /** @param centres the nodes as they stood when the drag began */
  constructor(
    private readonly stage: Stage,
    private readonly centres: ({ node: number } & Point)[],
    private readonly from: Point,
  ) {
    this.#earlierLine = this.#viewport.cutLine;
  }

  get #viewport() {
    return this.stage.app.look.viewport;
  }

  /** Shows the sides that a release at this point would part. Returns whether there are two. */
  aim(to: Point) {
    const cut = cutAlong(this.centres, this.from, to);
    const { width, height } = this.stage.options();
    this.#viewport.aimed = cut ? [nodesOn(cut, 0), nodesOn(cut, 1)] : null;
    this.#viewport.cutLine = cut ? [this.from.x / width, this.from.y / height, to.x / width, to.y / height] : this.#earlierLine;
    this.stage.app.changed("look");
    return cut !== null;
  }

  release(to: Point) {
    const { app } = this.stage;
    const cut = cutAlong(this.centres, this.from, to);
    this.aim(to);
    this.#viewport.aimed = null;
    if (!cut) app.caption.say(t("To split the network, drag the line between its nodes."));
    else if (app.look.cut) app.look.setCut(cut);
    else applyCut(app, cut);
  }

  cancel() {
    this.#viewport.aimed = null;
    this.#viewport.cutLine = this.#earlierLine;
    this.stage.app.changed("look");
  }
}
