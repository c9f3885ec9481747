/** Share > Embed: the options, a preview and the HTML snippet. */

import { formatAddress } from "../app/address.ts";
import type { App } from "../app/app.ts";
import { IS_ONE_FILE, pageUrl } from "../app/files.ts";
import { isOrigin } from "../embed/options.ts";
import { manualLink } from "../ui/dialog.ts";
import { h } from "../ui/dom.ts";
import { copyable, field, select } from "../ui/fields.ts";
import { language, t } from "../ui/language.ts";
import { count } from "../ui/words.ts";

/** Frame sizes in CSS pixels: the minimum, beside text, and full width. */
const SIZES = { small: [320, 280], medium: [640, 420], large: [960, 600] } as const;
/** The lab needs scripts, its own origin (to load modules from a static host), forms, and popups for the full lab. */
const SANDBOX = "allow-scripts allow-same-origin allow-forms allow-popups allow-popups-to-escape-sandbox";

/** @param link the run's current link, including `#` */
export function embedOptions(app: App, link: string): HTMLElement {
  const { lab } = app;
  const { scenario } = app.run;
  const id = scenario?.id ?? "";
  const places: [string, string][] = [["here", t("This run, at event {n}", { n: count(lab?.cursor().event ?? 0) })]];
  if (id) places.push(["start", t("The start of the scenario")]);
  const start = select("start", places, "here");
  const size = select(
    "size",
    [
      ["small", t("Small")],
      ["medium", t("Medium")],
      ["large", t("Large")],
    ].map(([name, label]) => [name ?? "", `${label}, ${SIZES[name as keyof typeof SIZES].join(" x ")}`]),
    "medium",
  );
  const theme = select(
    "theme",
    [
      ["", t("Reader's default")],
      ["light", t("Light")],
      ["dark", t("Dark")],
    ],
    "",
  );
  const flags = [check("story", t("Question and steps")), check("actions", t("Actions")), check("views", t("View tabs"))];
  const parent = h("input", {
    type: "url",
    name: "parent",
    placeholder: "https://course.example",
    autocomplete: "off",
    spellcheck: "false",
    "aria-describedby": "embed-parent",
  });
  const wrong = h("p", { role: "status", class: "muted" });
  const preview = h("div", { class: "embed-preview" });
  const snippet = h("textarea", { readonly: true, rows: 5, onfocus: () => snippet.select() });

  const address = () => {
    const url = pageUrl("embed.html");
    for (const { input } of flags) if (input.checked) url.searchParams.set(input.name, "1");
    if (theme.value) url.searchParams.set("theme", theme.value);
    if (language() !== "en") url.searchParams.set("lang", language());
    if (app.look.view !== scenario?.view) url.searchParams.set("view", app.look.view);
    if (isOrigin(parent.value)) url.searchParams.set("parent", parent.value);
    const seed = lab?.seed() ?? null;
    url.hash = start.value === "here" ? link : formatAddress(id, seed);
    // Unescape for readability. Both characters are valid in a query.
    return url.href.replace(url.search, url.search.replaceAll("%2F", "/").replaceAll("%3A", ":"));
  };

  const draw = () => {
    const [width, height] = SIZES[size.value as keyof typeof SIZES];
    const bad = parent.value !== "" && !isOrigin(parent.value);
    wrong.textContent = bad
      ? t("An origin is a scheme, a host and an optional port, such as {origin}.", { origin: "https://course.example" })
      : "";
    snippet.value = frameOf({
      src: address(),
      title: t("Netsplit: {scenario}", { scenario: scenario?.title ?? "" }),
      width,
      height,
    });
    if (IS_ONE_FILE)
      return preview.replaceChildren(h("p", { class: "muted" }, t("The offline copy loads no frames, so it has no preview.")));
    const scale = Math.min(1, (preview.clientWidth || width) / width);
    // Create a new frame each time, because navigating one adds a history entry.
    const frame = h("iframe", { title: t("Preview of the embed"), sandbox: SANDBOX, src: address() });
    Object.assign(frame.style, { width: `${width}px`, height: `${height}px`, scale: String(scale) });
    preview.replaceChildren(frame);
    preview.style.height = `${Math.ceil(height * scale)}px`;
  };
  const form = h(
    "div",
    { class: "embed-options", onchange: draw },
    h("div", { class: "fields" }, field(t("Opens with"), start), field(t("Size"), size), field(t("Theme"), theme)),
    h(
      "div",
      { class: "row" },
      flags.map(({ label }) => label),
    ),
    field(t("Origin of the page that controls the embed (optional)"), parent),
    wrong,
    preview,
    copyable(t("Snippet"), snippet),
    h("p", { class: "manual" }, manualLink("embedding", t("How to embed the lab"))),
  );
  requestAnimationFrame(draw);
  return form;
}

function check(name: string, text: string) {
  const input = h("input", { type: "checkbox", name });
  return { input, label: h("label", { class: "toggle" }, input, text) };
}

/** The iframe's HTML. */
function frameOf({ src, title, width, height }: { src: string; title: string; width: number; height: number }): string {
  const attributes = {
    src,
    title,
    width,
    height,
    loading: "lazy",
    sandbox: SANDBOX,
    allow: "clipboard-write",
    style: "border: 0; max-width: 100%",
  };
  const text = Object.entries(attributes).map(([name, value]) => `${name}="${escaped(String(value))}"`);
  return `<iframe ${text.join("\n  ")}></iframe>`;
}

const escaped = (text: string) => text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("<", "&lt;");
