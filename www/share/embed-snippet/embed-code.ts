/** Share > Embed: the options, a preview and the HTML snippet. */

import { formatLook } from "../../app/address/address.ts";
import { isOrigin, readOptions } from "../../app/address/embed-options.ts";
import type { Parts } from "../../app/app.ts";
import { manualLink } from "../../app/elements/dialog.ts";
import { h } from "../../base/dom.ts";
import { IS_ONE_FILE, pageUrl } from "../../base/download/files.ts";
import { language, t } from "../../base/language.ts";
import { SANDBOX } from "../../base/sandboxed.ts";
import { count } from "../../base/words.ts";
import { check, copyable, field, select } from "../../ui/fields.ts";
import { sourceField } from "../dialog/one-file.ts";
import { limitFields } from "./embed-limits.ts";
import { addressOfStart, openingPicture } from "./embed-opening.ts";
import { siteField } from "./embed-site.ts";
import { figureSnippet, snippetOf } from "./snippet.ts";

type App = Parts<"wasm" | "run" | "actions" | "look">;

/** Frame sizes in CSS pixels: the minimum, beside text, and full width. */
const SIZES = { small: [320, 280], medium: [640, 420], large: [960, 600] } as const;

/** Whether the scenario's start is the default. Unlike a run, it has a poster, and downloads the lab only on Play. */
function opensAtStart({ run, look, actions }: App): boolean {
  if (look.hidesAnswers) return false;
  // An author who has tried a lesson or a challenge does not mean to hand out its end.
  if (run.traits.isTask || run.scenario?.steps.length) return true;
  if (!run.scenario?.id || run.given || run.playground?.from_stop !== null) return false;
  return actions.doneUntil(Infinity).length === 0 && run.need().changes().length === 0;
}

/** Marks a field that a figure does not have. */
function ofEmbed<Field extends HTMLElement>(field: Field) {
  field.classList.add("of-embed");
  return field;
}

/**
 * The shortest `src` for the start of a run. A famous failure has its own, and the usual seed is left out because only that
 * has a poster.
 */
function startOfFigure({ run, wasm }: App, hash: string) {
  const id = run.scenario?.id;
  const [famousFailure, hasRemedy] = run.playground?.famous_failure ?? [];
  if (famousFailure && !hasRemedy) return `${id}?show=${famousFailure}`;
  const usual = id ? wasm.instance?.open({ scenario: id }) : null;
  if (!usual?.ok) return hash.slice(1);
  const hasUsualSeed = usual.value.seed() === run.need().seed();
  usual.value.free();
  return id && hasUsualSeed ? id : hash.slice(1);
}

/** @param link the run's current link, including `#` */
export function embedOptions(app: App, link: string): HTMLElement {
  const { lab } = app;
  const { scenario } = app.run;
  const places: [string, string][] = [["here", t("This run, at event {n}", { n: count(lab?.cursor().event ?? 0) })]];
  if (lab?.scenario()) places.push(["start", t("The start of the scenario")]);
  const { isTask } = app.run.traits;
  const start = select("start", places, opensAtStart(app) ? "start" : "here");
  const kinds: [string, string][] = [
    ["embed", t("The lab with its controls")],
    ["figure", t("A figure: only the picture")],
  ];
  const kind = select("kind", kinds, "embed");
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
  const [story, views] = [check("story", t("Question and steps")), check("views", t("View tabs"))];
  const hiding = check("answers", t("Hide the answers"));
  hiding.input.checked = app.look.hidesAnswers;
  hiding.label.hidden = !app.run.questionViews.includes(app.look.view);
  const shown = scenario?.hides_answers ? "1" : "";
  const answers = () => (hiding.input.checked ? "0" : shown);
  story.input.checked = isTask;
  story.label.hidden = app.run.traits.panel === "playground";
  const clicker = h("p", { class: "muted", hidden: isTask || !scenario?.steps.length });
  const limits = limitFields(app, isTask);
  const source = sourceField();
  const site = siteField(t("This lab runs on your computer. Without a published address, the snippet works only for you."));
  const fallback = check("fallback", t("Add a picture and a link, for pages that cannot run the lab"));
  const parent = h("input", {
    type: "url",
    name: "parent",
    placeholder: "https://course.example",
    autocomplete: "off",
    spellcheck: "false",
  });
  const wrong = h("p", { role: "status", class: "muted" });
  const preview = h("div", { class: "embed-preview" });
  const snippet = h("textarea", { readonly: true, rows: 5, onfocus: () => snippet.select() });

  const address = (hash: string) => {
    const url = pageUrl("embed.html");
    const query = {
      story: story.input.checked === isTask ? "" : String(Number(story.input.checked)),
      ...limits.query(),
      views: views.input.checked ? "1" : "",
      answers: answers(),
      model: app.look.model,
      theme: theme.value,
      lang: language() === "en" ? "" : language(),
      view: app.look.view === scenario?.view ? "" : app.look.view,
      parent: isOrigin(parent.value) ? parent.value : "",
    };
    for (const [name, value] of Object.entries(query)) if (value) url.searchParams.set(name, value);
    url.hash = hash;
    // Unescape for readability. These characters are valid in a query.
    return url.href.replace(url.search, url.search.replace(/%2F|%3A|%2C/g, decodeURIComponent));
  };

  /** The number of the latest drawing. An earlier one may finish after it. */
  let drawing = 0;
  /** Resolves when the snippet matches the options. */
  let drawn = Promise.resolve();
  const redraw = () => {
    drawn = draw();
  };
  const draw = async () => {
    const n = ++drawing;
    const [width, height] = SIZES[size.value as keyof typeof SIZES];
    const bad = parent.value !== "" && !isOrigin(parent.value);
    wrong.textContent = bad
      ? t("An origin is a scheme, a host and an optional port, such as {origin}.", { origin: "https://course.example" })
      : "";
    clicker.textContent =
      story.input.checked || start.value === "here"
        ? t('For a clicker on slides, open with the start of the scenario and turn off "Question and steps".')
        : t("On a reveal.js slide, Page Down performs each step and then turns the slide. The size Large fills a slide.");
    const published = site.read(source.isSite() || kind.value === "figure");
    snippet.value = "";
    const hash = start.value === "here" ? link : await addressOfStart(app);
    const isFigure = kind.value === "figure";
    form.classList.toggle("for-figure", isFigure);
    if (isFigure) return n === drawing ? drawFigure(hash, published) : drawn;
    const src = address(hash);
    const { from_us, to_us } = readOptions(new URL(src).search, hash);
    const hidesAnswers = hiding.input.checked;
    const history = { model: app.look.model };
    const look = { width, height, history, hidesAnswers, theme: theme.value === "dark" ? ("dark" as const) : ("light" as const) };
    const picture = fallback.input.checked ? await openingPicture(app, hash, { from_us, to_us }, look).catch(() => null) : null;
    if (n !== drawing) return drawn;
    const title = t("Netsplit: {scenario}", { scenario: scenario?.title ?? "" });
    const inLab = new URL(hash, pageUrl(""));
    if (hidesAnswers) inLab.search = formatLook(inLab.search, { view: app.look.view, answers: "0", model: app.look.model });
    const toLab = published(source.address(inLab.href, "lab"));
    snippet.value = snippetOf({
      src: published(source.address(src, "embed")),
      title,
      width,
      height,
      fallback: fallback.input.checked ? { picture, link: toLab } : null,
    });
    showPreview(src, width, height);
  };
  const drawFigure = (hash: string, published: (href: string) => string) => {
    const src = start.value === "here" ? hash.slice(1) : startOfFigure(app, hash);
    const view = app.look.view === scenario?.view ? "" : app.look.view;
    const lang = language() === "en" ? "" : language();
    const options = { view, answers: answers(), model: app.look.model ?? "", theme: theme.value, lang };
    snippet.value = figureSnippet(published(pageUrl("figure.js").href), { src, ...options });
    const url = pageUrl("embed.html");
    url.searchParams.set("figure", "1");
    for (const [name, value] of Object.entries(options)) if (value) url.searchParams.set(name, value);
    url.hash = src;
    showPreview(url.href, SIZES.medium[0], SIZES.medium[1]);
  };
  const showPreview = (src: string, width: number, height: number) => {
    if (IS_ONE_FILE)
      return preview.replaceChildren(h("p", { class: "muted" }, t("The offline copy loads no frames, so it has no preview.")));
    const scale = Math.min(1, (preview.clientWidth || width) / width);
    // Create a new frame each time, because navigating one adds a history entry.
    const frame = h("iframe", { title: t("Preview of the embed"), sandbox: SANDBOX, src });
    Object.assign(frame.style, { width: `${width}px`, height: `${height}px`, scale: String(scale) });
    preview.replaceChildren(frame);
    preview.style.height = `${Math.ceil(height * scale)}px`;
  };
  const form = h(
    "div",
    { class: "embed-options", onchange: redraw },
    // A figure needs a site with its script, and runs no code.
    !IS_ONE_FILE && !app.run.program && field(t("Shows"), kind),
    h(
      "div",
      { class: "fields" },
      field(t("Opens with"), start),
      ofEmbed(field(t("Size"), size)),
      field(t("Theme"), theme),
      ofEmbed(source.field),
    ),
    ofEmbed(source.hint),
    h("div", { class: "row" }, ofEmbed(story.label), ofEmbed(views.label), hiding.label),
    ofEmbed(clicker),
    ofEmbed(limits.fields),
    ofEmbed(field(t("Origin of the page that controls the embed (optional)"), parent)),
    ofEmbed(wrong),
    preview,
    site.part,
    ofEmbed(fallback.label),
    copyable(t("Snippet"), snippet, () => drawn),
    h("p", { class: "manual" }, manualLink("embedding", t("How to embed the lab"))),
  );
  requestAnimationFrame(redraw);
  return form;
}
