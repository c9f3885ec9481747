/** What the texts in a Go file say about it. None of its code runs for this, so the page can ask its question before *Run*. */

import { memberOf } from "./raw.ts";

export type Facts = {
  /** The body of the file's line `describe`, if it has one. */
  described: { workload?: string; disk?: boolean } | null;
  /** The workload whose replies the file names, unless there are none or several. */
  workload: string | null;
  /** The services that it names. */
  services: string[];
};

/** The run that a reader or a test wants for a file that does not describe itself. */
export type Choice = { workload: string; services: readonly string[]; servers: number };

export const SERVICES = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/** For each workload, a reply that is typical of it. */
const REPLIES = {
  echo: "echo_ok",
  "unique-ids": "generate_ok",
  broadcast: "broadcast_ok",
  "g-counter": "add_ok",
  kafka: "poll_ok",
  "txn-rw-register": "txn_ok",
};

/** The start of the line with which a file describes itself, and the rest up to its end. */
const DESCRIBE = /\{"dest":"lab","body":\{"type":"describe",[^{}]{1,500}\}\}/;

export function factsOf(file: Uint8Array): Facts {
  const text = new TextDecoder().decode(file);
  const named = Object.entries(REPLIES).flatMap(([workload, reply]) => (text.includes(reply) ? [workload] : []));
  // A client of a store also names this reply.
  if (named.length === 0 && text.includes("cas_ok")) named.push("lin-kv");
  const [line] = DESCRIBE.exec(text) ?? [];
  return {
    described: line ? JSON.parse(memberOf(line, "body") ?? "null") : null,
    workload: named.length === 1 ? (named[0] ?? null) : null,
    services: SERVICES.filter((service) => text.includes(service)),
  };
}

/** Fills the gaps of a test's choice. Throws if the workload stays unknown. */
export function completeChoice(name: string, facts: Facts, choice: Partial<Choice>): Choice {
  const workload = choice.workload ?? facts.workload;
  if (!workload)
    throw new Error(
      `${name} does not show which workload it answers. Name one, as with -w broadcast or { workload: "broadcast" }.`,
    );
  return { workload, services: choice.services ?? facts.services, servers: choice.servers ?? 5 };
}
