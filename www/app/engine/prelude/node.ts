/** The global `node`, for the lab and for `../standalone/`. */

import { save } from "./disk.ts";
import { call, connect, endStartup, LAB, on, receive, send } from "./messages.ts";
import { show } from "./show.ts";
import { fail } from "./step.ts";
import { addTimer } from "./timers.ts";

export type Server = { id: string; ids: string[]; neighbors: string[]; saved?: unknown };

/** Defines `node`, and runs the user's code. */
export function startNode({ id, ids, neighbors, saved }: Server, code: () => Promise<void>) {
  connect([...ids]);
  const peers = ids.filter((other) => other !== id);
  const sleep = (ms: unknown) => new Promise<void>((resolve) => addTimer(resolve, ms));
  Object.assign(globalThis, { node: { id, ids, peers, neighbors, saved, on, send, call, save, show, sleep } });
  code().then(endStartup, fail);
  receive({ src: LAB, body: { type: "init", node_id: id, node_ids: ids } });
  receive({ src: LAB, body: { type: "topology", topology: { [id]: neighbors } } });
}
