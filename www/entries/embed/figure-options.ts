/** The options that `<netsplit-figure>` adds to an embed's address: `embed.html?figure=1&loop=1&servers=3#raft/play`. */

import { isLink, parseAddress } from "../../app/address/address.ts";

export type FigureOptions = {
  /** Whether the cluster has its logs. With null, only a playground leaves them out. */
  logs: boolean | null;
  hasCaption: boolean;
  hasTimeBar: boolean;
  loops: boolean;
  /** The size of a playground's cluster, as it is written. */
  servers: string | null;
  view: string | null;
  /** Whether a message will bring the run of an earlier frame, with its picture. */
  isKept: boolean;
  /** The name of the poster that shows this very picture, or null if there is none. */
  poster: string | null;
};

export const FIGURE_NAMES = ["figure", "logs", "caption", "time", "loop", "servers", "kept"];

/** The element has checked the values. */
export function readFigureOptions(search: string, hash: string): FigureOptions {
  const query = new URLSearchParams(search);
  const logs = query.has("logs") ? query.get("logs") === "1" : null;
  const servers = query.get("servers");
  const view = query.get("view");
  return {
    logs,
    hasCaption: query.get("caption") === "1",
    hasTimeBar: query.get("time") === "1",
    loops: query.get("loop") === "1",
    servers,
    view,
    isKept: query.get("kept") === "1",
    poster: query.has("kept") || servers || view || isLink(hash) || query.get("picture") === "none" ? null : posterOf(hash, logs),
  };
}

/** `scripts/site/posters.mjs` draws each scenario and famous failure with its logs, and each playground also without them. */
function posterOf(hash: string, logs: boolean | null) {
  const { scenario, seed, show } = parseAddress(hash);
  if (scenario === null || seed !== null) return null;
  if (show === null && scenario.endsWith("/play")) return logs ? scenario : `${scenario}.figure`;
  if (logs === false) return null;
  return show === null ? scenario : `${scenario}.${show}`;
}
