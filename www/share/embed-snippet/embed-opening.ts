/** The moment at which an embed opens, worked out on a copy of the run: its picture, and the link to an own lesson's start. */

import { formatAddress, isLink, parseAddress } from "../../app/address/address.ts";
import { type EmbedOptions, openingOf } from "../../app/address/embed-options.ts";
import { packedOf, textOf } from "../../app/address/link.ts";
import type { Parts } from "../../app/app.ts";
import type { Source } from "../../app/wasm/instance.ts";
import type { HistoryLook, Lab, Plan } from "../../netsplit.js";

type App = Parts<"wasm" | "run" | "look">;

type Look = { width: number; height: number; theme: "light" | "dark"; history: HistoryLook; hidesAnswers: boolean };

/** The length of a data URL above which a bitmap may be shorter than the SVG. */
const SVG_MAX = 24_000;

/** The hash of the open run without the user's actions and code, at its scenario's opening. Empty if it does not fit in a link. */
export async function addressOfStart(app: App): Promise<string> {
  if (app.run.scenario?.id) return formatAddress(app.run.scenario.id, app.run.need().seed());
  const plan: Plan = { ...app.run.need().plan(), interventions: [] };
  plan.settings = plan.settings.filter(({ name }) => name !== "from_stop");
  const code = app.run.need().exercise()?.code;
  if (plan.design && code !== undefined) plan.design = JSON.stringify({ ...JSON.parse(plan.design), code });
  return linkToStart(app, plan);
}

/** The hash of a plan at its lesson's opening. Empty if it does not fit in a link. */
export async function linkToStart(app: App, plan: object): Promise<string> {
  const link = await withCopy(app, { plan }, async (lab) => {
    await lab.seekTime(lab.scenario()?.start_us ?? 0);
    return lab.link();
  });
  return link?.ok ? textOf(link.value) : "";
}

/** @returns a data URL, or null if the run cannot be drawn */
export async function openingPicture(app: App, hash: string, range: Pick<EmbedOptions, "from_us" | "to_us">, look: Look) {
  const source = await sourceOf(hash);
  if (!source) return null;
  return withCopy(app, source, async (lab) => {
    await lab.arrive();
    const at_us = openingOf(lab, range);
    if (at_us !== null) await lab.seekTime(at_us);
    // The space-time diagram is not a view that the Lab draws by itself.
    return (await pictureOf(lab, app.look.view, look)) ?? pictureOf(lab, lab.system().views[0] ?? "cluster", look);
  });
}

async function sourceOf(hash: string): Promise<Source | null> {
  if (isLink(hash)) {
    const packed = await packedOf(hash);
    return packed.ok ? { link: packed.value } : null;
  }
  const { scenario, seed } = parseAddress(hash);
  return scenario === null ? null : { scenario, ...(seed !== null && { seed }) };
}

async function withCopy<T>(app: App, source: Source, use: (lab: Lab) => Promise<T>): Promise<T | null> {
  const opened = app.wasm.instance?.open(source);
  return opened?.ok ? use(opened.value).finally(() => opened.value.free()) : null;
}

async function pictureOf(lab: Lab, view: string, { hidesAnswers, ...look }: Look) {
  lab.hideAnswers(hidesAnswers);
  const svg = lab.svg(view, { ...look, both: true });
  if (!svg.ok) return null;
  // Spaces and most punctuation need no escape in an attribute. Markdown and notebooks would read `$` as mathematics.
  const text = encodeURIComponent(svg.value.replaceAll("'", "&#39;").replaceAll('"', "'"));
  const vector = `data:image/svg+xml,${text.replace(/%(20|2C|2F|3A|3D)/g, (code) => decodeURIComponent(code))}`;
  if (vector.length <= SVG_MAX) return vector;
  const image = Object.assign(new Image(), { src: vector });
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), { width: look.width, height: look.height });
  canvas.getContext("2d")?.drawImage(image, 0, 0, look.width, look.height);
  const bitmap = canvas.toDataURL("image/webp", 0.7);
  return bitmap.length < vector.length ? bitmap : vector;
}
