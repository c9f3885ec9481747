/** The dialog that makes a server a traitor, or changes what a traitor does. */

import { html, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import type { Parts } from "../../app/app.ts";
import { manualLink, openDialog } from "../../app/elements/dialog.ts";
import { t } from "../../base/language.ts";
import type { Action, Lie } from "../../netsplit.js";

type App = Parts<"run" | "actions">;

const TRUTH = "truth";

export const lieLow = (node: number): Action => ({ traitor: { node, act: { behave: { lie: TRUTH, to: [] } } } });

/** @param server the server that is chosen at first */
export function openTraitor(app: App, server?: number) {
  const lab = app.run.need();
  const { limits } = app.run;
  const usual = limits.offers("write-by-hand") ? "write" : limits.offers("two-faces") ? "split" : "silent";
  const [nodes, traitors] = [lab.nodes(), lab.traitors()];
  const servers = nodes.filter(({ client }) => !client);
  const behaviors = lab.lies()?.filter(({ behavior }) => behavior !== null && limits.offers("traitor")) ?? [];
  const traitorAt = (id: number) => traitors.find((each) => each.node === id);
  let [node, selected, audience] = [0, "", new Set<number>()];

  /** A traitor starts from what it does now. A new second face starts with the later half of the servers and of the clients. */
  const pick = (id: number) => {
    const traitor = traitorAt(id);
    const laterHalf = (client: boolean) => {
      const others = nodes.filter((other) => other.client === client && other.id !== id);
      return others.slice(Math.ceil(others.length / 2)).map((other) => other.id);
    };
    node = id;
    selected = traitor ? (traitor.lie ?? traitor.conduct) : selected === TRUTH || selected === "" ? usual : selected;
    audience = new Set(traitor?.conduct === "split" ? traitor.audience : [...laterHalf(false), ...laterHalf(true)]);
    draw();
  };
  const option = (value: string, name: string, about: string) => {
    if ((value === "split" && !limits.offers("two-faces")) || (value === "write" && !limits.offers("write-by-hand"))) return null;
    const choose = () => {
      selected = value;
      draw();
    };
    return html`
      <label class="behavior">
        <input type="radio" name="behavior" .checked=${live(selected === value)} @change=${choose} />
        <span><b>${name}</b> <span>${about}</span></span>
      </label>`;
  };
  const behavior = ({ id, behavior, about }: Lie) =>
    id === TRUTH && !traitorAt(node) ? null : option(id, behavior ?? "", about);
  const listener = ({ id, name }: { id: number; name: string }) => {
    const toggle = () => audience.delete(id) || audience.add(id);
    return html`<label><input type="checkbox" .checked=${live(audience.has(id))} @change=${toggle} />${name}</label>`;
  };
  const listeners = () => html`
    <fieldset class="choice audience">
      <legend>${t("Who hears the second face? The others hear the first.")}</legend>
      ${nodes.filter(({ id }) => id !== node).map(listener)}
    </fieldset>`;
  const serverOption = ({ id, name, role }: (typeof nodes)[number]) =>
    html`<option value=${id} ?selected=${id === node}>${name}, ${role.name}${traitorAt(id) ? `, ${t("traitor")}` : ""}</option>`;
  const draw = () =>
    render(
      html`
        <label class="field">
          <span>${t("Server")}</span>
          <select @change=${(event: Event) => pick(Number((event.target as HTMLSelectElement).value))}>${servers.map(serverOption)}</select>
        </label>
        <fieldset class="behaviors">
          <legend class="hidden">${t("What the traitor does")}</legend>
          <h3 ?hidden=${behaviors.length === 0}>${t("Pick a behavior")}</h3>
          ${behaviors.map(behavior)}
          <h3 ?hidden=${behaviors.length === 0 || !limits.offers("two-faces", "write-by-hand")}>${t("Or take control")}</h3>
          ${option("split", t("Show two faces"), t("Two honest copies run under one name, and each talks to its own nodes."))}
          ${selected === "split" ? listeners() : null}
          ${option("write", t("Write the messages"), t("The run stops when the traitor sends. You choose what each receiver is told."))}
        </fieldset>
        <div class="row">
          <button type="submit" class="strong">${traitorAt(node) ? t("Change the traitor") : t("Make it a traitor")}</button>
          <span class="space"></span>
          ${manualLink("traitors", t("About traitors"))}
        </div>`,
      form,
    );
  const act = () => {
    if (selected === "write") return selected;
    return selected === "split" ? { split: [...audience].sort((a, b) => a - b) } : { behave: { lie: selected, to: [] } };
  };

  const form = Object.assign(document.createElement("form"), { className: "traitor" });
  // A challenge counts every change, so there the dialog goes on to the next honest server.
  const honest = limits.challenge && traitors.length > 0 ? servers.find(({ id }) => !traitorAt(id)) : undefined;
  pick(server ?? honest?.id ?? traitors[0]?.node ?? leaderOf(app) ?? 0);
  openDialog(t("Choose a traitor"), (close) => {
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      close();
      app.actions.actAll([{ traitor: { node, act: act() } }], isIdle(app) ? t("Send a request to see what it does.") : undefined);
    });
    return [form];
  });
  form.querySelector("select")?.focus();
}

/** Whether no request has been sent or planned, so that a traitor has nothing to lie about. */
function isIdle(app: App) {
  const lab = app.run.need();
  const { workload } = lab.plan();
  return !app.run.scenario?.id && !workload.generator && workload.operations.length + lab.operations(1).length === 0;
}

/** The server whose role no other server has. */
function leaderOf(app: App) {
  const servers = app.lab?.nodes().filter(({ client, status }) => !client && status === "running") ?? [];
  return servers.find(({ id, role }) => servers.every((other) => other.id === id || other.role.key !== role.key))?.id;
}
