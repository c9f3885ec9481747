/** The API of the reader's code, for the API tab and the editor's completion. */

import { html } from "lit-html";
import { manualLink } from "../../app/elements/dialog.ts";
import { t } from "../../base/language.ts";
import { formatted } from "./formatted.ts";

/** A member of `node`. Only a function has `parameters`, and `isAsync` says that its result needs `await`. */
export type Member = { name: string; parameters?: string; isAsync?: boolean; help: string; more?: string };

export const members = (): Member[] => [
  { name: "id", help: t('This server\'s id, such as `"n0"`.') },
  { name: "ids", help: t("The ids of all servers, including this one.") },
  { name: "peers", help: t("The ids of all other servers.") },
  { name: "neighbors", help: t("The adjacent servers in the topology. Any server can send to any other.") },
  {
    name: "on",
    parameters: "(type, handler)",
    help: t("Calls `handler(body, src)` for each message of that type."),
    more: t(
      'For a request or a call, the returned object is the reply. Return `{ type: "error", code }` to refuse. Other handlers run while an async one waits.',
    ),
  },
  { name: "send", parameters: "(dest, body)", help: t("Sends a message that gets no reply. `body` needs a `type`.") },
  {
    name: "call",
    parameters: "(dest, body, ms)",
    isAsync: true,
    help: t("Sends a request and waits for the body of its reply."),
    more: t('After `ms` (1,000 by default) it gives `{ type: "error", code: 0 }`. It never retries.'),
  },
  {
    name: "save",
    parameters: "(value)",
    isAsync: true,
    help: t("Replaces the server's one saved value, and waits until it is on disk."),
  },
  {
    name: "saved",
    help: t("The saved value when the server started, or `undefined`."),
    more: t("After a crash, the code starts again from its first line. Only this value remains."),
  },
  { name: "show", parameters: "(() => fields)", help: t("Shows an object's fields in the picture, after every step.") },
  { name: "sleep", parameters: "(ms)", isAsync: true, help: t("Waits for `ms` milliseconds on the server's clock.") },
];

export const usageOf = ({ name, parameters = "", isAsync }: Member) => `${isAsync ? "await " : ""}node.${name}${parameters}`;

const globals = () => [
  ["`setTimeout`, `setInterval`", t("Timers on the server's clock. `clearTimeout` and `clearInterval` cancel them.")],
  ["`Date.now()`, `performance.now()`", t("The server's wall clock, and the monotonic time since its start.")],
  ["`Math.random()`, `crypto.randomUUID()`", t("Gives the same numbers in each run with the same seed.")],
  ["`console.log(...)`", t("Adds a line to the Console tab.")],
];

const keys = () => [
  [t("Ctrl+Enter"), t("Runs the code, with the same seed and faults.")],
  [t("Ctrl+F"), t("Finds and replaces text in the editor.")],
  [t("Esc, Tab"), t("Leaves the editor.")],
];

const definitions = (entries: string[][]) => html`
  <dl>${entries.map(([term = "", text = ""]) => html`<dt>${formatted(term)}</dt><dd>${formatted(text)}</dd>`)}</dl>`;

/** @param system names the page of the manual */
export const apiTab = (system: string) => html`
  <h2 class="hidden">API</h2>
  <p>${t("Every server runs the same file, without imports. Messages and saved values become JSON.")}</p>
  ${definitions(members().map((member) => [`\`${usageOf(member)}\``, `${member.help} ${member.more ?? ""}`]))}
  <h3>${t("Time, randomness and output")}</h3>
  ${definitions(globals())}
  <h3>${t("Keys#editor")}</h3>
  ${definitions(keys())}
  <p>${manualLink(`reference/systems/${system}`, t("The manual has the workloads, services, faults and limits."))}</p>`;
