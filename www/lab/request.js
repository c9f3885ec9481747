// @ts-check
/** Send a request: a small form, filled in so that Enter sends it. */
import { openDialog } from "./dialog.js";
import { h, setText } from "./dom.js";
import { field, select } from "./fields.js";
import { t } from "./language.js";

/** The user's values start high, so that they differ from those the workload writes. */
let nextValue = 1001;

/** @param {import("../netsplit.js").AskedNumber["usual"]} usual */
const valueOf = (usual) => (usual === "new" ? nextValue : usual === "last" ? nextValue - 1 : usual);

/** @param {import("./app.js").App} app @param {number} [client] */
export function openRequest(app, client) {
  const { system } = app;
  if (!system) return;
  const clients = system.nodes.filter((node) => node.client);
  const servers = system.nodes.filter((node) => !node.client);
  // What the open variant of the system understands, and in which form, it says itself.
  const asks = app.need().asks();
  if (clients.length === 0 || asks.length === 0) return app.say(t("This scenario has no clients."));

  const verb = select("verb", asks.map(({ verb }) => [verb, verb]), (asks.find(({ usual }) => usual) ?? asks[0])?.verb);
  const chosen = () => /** @type {import("../netsplit.js").Ask} */ (asks.find((ask) => ask.verb === verb.value));
  const from = select("client", clients.map(({ id, name }) => [String(id), name]), String(client ?? clients[0]?.id));
  const key = h("input", { name: "key", value: "x", autocomplete: "off", spellcheck: "false", required: true, maxlength: 8 });
  /** @type {[string, string][]} */
  const targets = [["", system.asked], ...servers.map(({ id, name }) => /** @type {[string, string]} */ ([String(id), name]))];
  const target = select("target", targets, "");
  const [on, to] = [field("", key), field(t("To"), target)];
  const numbers = h("div", { class: "fields" });
  const draw = () => {
    const { names_server, numbers: asked, target } = chosen();
    setText(/** @type {Element} */ (on.firstElementChild), names_server ? t("Server") : t("Key"));
    if (names_server) key.value = servers.at(-1)?.name ?? "";
    to.hidden = !target;
    numbers.replaceChildren(
      ...asked.map(({ name, usual }) => field(name, h("input", { type: "number", name: "number", min: 0, step: 1, required: true, value: String(valueOf(usual)) }))),
    );
  };
  verb.addEventListener("change", draw);
  draw();

  openDialog(t("Send a request"), (close) => [
    h(
      "form",
      {
        method: "dialog",
        onsubmit: (/** @type {SubmitEvent} */ event) => {
          event.preventDefault();
          const args = [...numbers.querySelectorAll("input")].map((input) => Number(input.value));
          nextValue = Math.max(nextValue, ...args) + 1;
          close();
          app.request(Number(from.value), {
            verb: verb.value,
            key: key.value.trim(),
            args,
            ...(target.value === "" || to.hidden ? {} : { target: Number(target.value) }),
          });
        },
      },
      h("div", { class: "fields" }, field(t("Operation"), verb), on),
      numbers,
      h("div", { class: "fields" }, field(t("From"), from), to),
      h("div", { class: "row" }, h("button", { type: "submit", autofocus: true }, t("Send"))),
    ),
  ]);
}
