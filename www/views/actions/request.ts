/** The "Send a request" form, prefilled so that Enter submits it. */

import type { Parts } from "../../app/app.ts";
import { openDialog } from "../../app/elements/dialog.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { Ask, AskedNumber, Lab } from "../../netsplit.js";
import { field, select } from "../../ui/fields.ts";

type App = Parts<"run" | "caption" | "time" | "actions">;

/** The user's values start high, so that they differ from those the workload writes. */
let nextValue = 1001;

/** Keeps the form from offering the value of a request that was sent without it. */
export function skipValues(args: number[]) {
  nextValue = Math.max(nextValue, (args.at(-1) ?? 0) + 1);
}

const numberFor = (usual: AskedNumber["usual"]) => (usual === "new" ? nextValue : usual === "last" ? nextValue - 1 : usual);

/** The first client, unless each has a key of its own. Then it is the next running one after the client of the latest request. */
function usualClient(app: App, clients: number[]) {
  const lab = app.run.need();
  if (!lab.asks().some(({ verb }) => lab.formFor(verb)?.client_keys.length)) return clients[0];
  const running = clients.filter((id) => lab.node(id)?.status === "running");
  const latest = lab.operations(1)[0]?.client ?? -1;
  return running.find((id) => id > latest) ?? running[0] ?? clients[0];
}

/** The server that leads the newest epoch, unless it is down. A client may not know of it yet. */
function leaderOf(lab: Lab) {
  const leaders = lab.nodes().filter(({ role, status }) => role.key.endsWith(".leader") && /running|paused/.test(status));
  return leaders.sort((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0))[0];
}

/** The label of the buttons that open the form. */
export function requestLabel({ run }: App) {
  const title = run.term("request");
  return title ? `${title}…` : t("Send a request…");
}

export function openRequest(app: App, client?: number) {
  const { system } = app.run;
  const term = (id: string) => app.run.term(id);
  if (!system) return;
  const clients = system.nodes.filter((node) => node.client);
  const servers = system.nodes.filter((node) => !node.client);
  // The system declares its request types and their formats.
  const asks = app.run.need().asks();
  if (clients.length === 0 || asks.length === 0) return app.caption.say(term("no-clients") ?? t("This scenario has no clients."));

  const verb = select(
    "verb",
    asks.map(({ verb }) => [verb, term(`request.verb.${verb}`) ?? verb]),
    (asks.find(({ usual }) => usual) ?? asks[0])?.verb,
  );
  const chosen = () => asks.find((ask) => ask.verb === verb.value) as Ask;
  const from = select(
    "client",
    clients.map(({ id, name }) => [String(id), name]),
    String(
      client ??
        usualClient(
          app,
          clients.map(({ id }) => id),
        ),
    ),
  );
  const key = h("input", { name: "key", autocomplete: "off", autocapitalize: "off", spellcheck: "false", required: true });
  const offerKey = () => {
    const form = app.run.need().formFor(verb.value);
    if (!form || form.fixed_key || isKeyChosen || chosen().names_server) return;
    key.value = form.client_keys[from.selectedIndex % form.client_keys.length] ?? form.key;
  };
  let isKeyChosen = false;
  let fixedKey: string | null = null;
  key.addEventListener("input", () => {
    isKeyChosen = true;
  });
  const about = h("p", { class: "muted" });
  const target = select("target", []);
  const server = select("server", []);
  const shown = (key: string) => servers.find((node) => node.key === key)?.name ?? key;
  const [keyField, serverField, to] = [
    field(term("request.key") ?? t("Key"), key),
    field(t("Server"), server),
    field(t("To"), target),
  ];
  const numbers = h("div", { class: "fields" });
  const warning = h("p", { role: "status" });
  const move = h("input", { type: "checkbox", name: "move", checked: true });
  const moveText = h("span");
  const moveField = h("label", { class: "toggle" }, move, moveText);
  const targetName = () => servers.find(({ id }) => String(id) === target.value)?.name ?? "";
  const ends = () => ({ client: from.selectedOptions[0]?.text ?? "", server: targetName() });
  const routeRow = h("div", { class: "route" }, warning, moveField);
  const route = () => (target.value === "" || to.hidden ? null : app.run.need().route(Number(from.value), Number(target.value)));
  /** The actions that move the client to the server's side, if no client is there. */
  const moves = () => {
    const found = route();
    return found?.other_client === null && found.moves.every((action) => app.run.limits.allows(action)) ? found.moves : [];
  };
  const drawRoute = () => {
    moveField.hidden = moves().length === 0;
    moveText.textContent = t("Move {client} to the side of {server} first", ends());
    const isMoved = move.checked && !moveField.hidden;
    warning.textContent = isMoved
      ? t("The partition leaves no client on the side of {server}.", ends())
      : (route()?.warning ?? "");
    routeRow.classList.toggle("warns", warning.textContent !== "");
  };
  let isClientChosen = client !== undefined;
  from.addEventListener("change", () => {
    isClientChosen = true;
    offerKey();
    drawRoute();
  });
  const followTarget = () => {
    if (!isClientChosen) from.value = String(route()?.other_client ?? from.value);
    drawRoute();
  };
  target.addEventListener("change", followTarget);
  move.addEventListener("change", drawRoute);
  const refused = h("p", { class: "setting-refused", role: "alert", hidden: true });
  const ignored = h("p", { class: "setting-refused", role: "status", hidden: true });
  /** Names a part of the request that the run's settings ignore. */
  const drawIgnored = () => {
    const form = app.run.need().formFor(verb.value);
    const optional = numbers.querySelectorAll("input")[chosen().least];
    const ofNumber = Number(optional?.value) > 0 && form?.number_notice;
    const ofTarget = target.value !== "" && form?.target_notice;
    ignored.textContent = form?.verb_notice || ofNumber || ofTarget || "";
    ignored.hidden = ignored.textContent === "";
  };
  numbers.addEventListener("input", drawIgnored);
  target.addEventListener("change", drawIgnored);
  const leader = leaderOf(app.run.need());
  const leaderOption = leader ? [{ id: leader.id, name: t("The leader ({server})", { server: leader.name }) }] : [];
  const draw = () => {
    const { names_server, numbers: asked, target: hasTarget } = chosen();
    const form = app.run.need().formFor(verb.value);
    about.textContent = form?.about ?? "";
    about.hidden = !form?.about;
    offerKey();
    const targets = [{ id: "", name: system.asked }, ...leaderOption, ...servers];
    const before = target.value;
    const offered = targets.filter(({ id }) => id === "" || form?.targets.includes(Number(id)));
    target.replaceChildren(...offered.map(({ id, name }) => h("option", { value: String(id) }, name)));
    if (offered.some(({ id }) => String(id) === before)) target.value = before;
    const names = app.run.need().serversFor(verb.value);
    const name = names.includes(server.value) ? server.value : names.at(-1);
    server.replaceChildren(...names.map((value) => h("option", { value, selected: value === name }, shown(value))));
    fixedKey = form?.fixed_key ? form.key : null;
    keyField.hidden = key.disabled = names_server || fixedKey !== null;
    serverField.hidden = !names_server;
    to.firstElementChild?.replaceChildren(term(`request.sender.${verb.value}`) ?? t("To"));
    serverField.firstElementChild?.replaceChildren(term(`request.receiver.${verb.value}`) ?? t("Server"));
    to.hidden = !hasTarget;
    drawRoute();
    numbers.replaceChildren(
      ...asked.map(({ name, usual }, n) =>
        field(
          name,
          h("input", {
            type: "number",
            name: "number",
            min: 0,
            step: 1,
            required: true,
            value: String(form?.numbers[n] ?? numberFor(usual)),
          }),
        ),
      ),
    );
    drawIgnored();
  };
  verb.addEventListener("change", draw);
  draw();
  // Amid faults, the client's guess may be a server that it cannot reach. A lesson's step may be about just that.
  const hasObstacle = servers.some(({ id }) => app.run.need().route(Number(from.value), id)?.warning);
  const offersLeader = leader && target.options[1]?.value === String(leader.id);
  if (offersLeader && hasObstacle && !app.run.scenario?.steps.length) {
    target.selectedIndex = 1;
    followTarget();
    drawIgnored();
  }

  const verbField = field(term("request.verb") ?? t("Operation"), verb);
  // A system's names for its verbs are longer than the verbs.
  verbField.classList.toggle("whole-row", term("request.verb") !== null);
  const fromField = field(term("request.from") ?? t("From"), from);
  // A mode with a title of its own names the operation there.
  const isNamed = term("request") !== null && asks.length === 1;
  openDialog(term("request") ?? t("Send a request"), (close) => [
    h(
      "form",
      {
        method: "dialog",
        onsubmit: (event: SubmitEvent) => {
          event.preventDefault();
          const args = [...numbers.querySelectorAll("input")].map((input) => Number(input.value));
          // An optional 0 that was left alone would read like a second value: "put x 7 0".
          if (args.length > chosen().least && args.at(-1) === 0 && chosen().numbers.at(-1)?.usual === 0) args.pop();
          const first = move.checked ? moves() : [];
          const operation = {
            verb: verb.value,
            key: chosen().names_server ? server.value : (fixedKey ?? key.value.trim()),
            args,
            ...(target.value === "" || to.hidden ? {} : { target: Number(target.value) }),
          };
          const request = { client: Number(from.value), operation };
          const moved = t("You have moved {client} to the side of {server}.", ends());
          // If only the move succeeds, sending the request again gives the reason.
          const isSent = first.length > 0 && app.actions.actAll([...first, { request }], moved);
          const why = isSent ? null : app.actions.request(request.client, operation);
          refused.hidden = why === null;
          refused.textContent = why;
          if (why !== null) return drawRoute();
          nextValue = Math.max(nextValue, ...args) + 1;
          close();
          // Closing resumes the run, but a request that waits for the compared branch needs it paused.
          if (app.run.comparing?.waits) app.time.pause();
        },
      },
      h("div", { class: "fields" }, isNamed ? fromField : verbField, keyField, serverField),
      about,
      numbers,
      h("div", { class: "fields" }, !isNamed && fromField, to),
      routeRow,
      ignored,
      refused,
      h("div", { class: "row" }, h("button", { type: "submit", autofocus: true }, term("request.send") ?? t("Send"))),
    ),
  ]);
}
