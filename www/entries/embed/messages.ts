/**
 * The `postMessage` protocol between an embed and its host page.
 *
 * The embed talks only to the origin in the `parent` parameter and ignores all others. Every command gets a `done` or `error`
 * reply, and an error changes nothing. The preferred height is also sent in the format of learning platforms.
 *
 * Slide messages (`slide:start`, `slide:stop`) are the exception: they get no reply, and without `parent`, `slides.ts` accepts them
 * from the surrounding page, whatever its origin.
 */

import { addressOf, type EmbedOptions, partsOf } from "../../app/address/embed-options.ts";
import { textOf } from "../../app/address/link.ts";
import type { Parts } from "../../app/app.ts";
import type { OpenRun, Verdict } from "../../app/run/run.ts";
import { t } from "../../base/language.ts";
import { sharedUrl } from "../../base/shared-url.ts";
import { refusal } from "../../base/words.ts";
import { type Command, type MessageId, readCommand, VERSION } from "./commands.ts";
import type { Embed } from "./embed.ts";
import type { Figure } from "./figure.ts";
import type { FigureReadings } from "./figure-readings.ts";
import type { FigureWatch } from "./figure-watch.ts";
import { announceLesson, openLesson } from "./lesson.ts";
import { isComplete, RESULTS } from "./results.ts";

type App = Parts<"run" | "caption" | "time" | "presenter" | "code">;

/** Minimum interval between change notifications. */
const NOTICE_MS = 250;
/** Maximum events per notification. The newest are kept. */
const EVENTS_MAX = 64;
/** The height of the algorithm with its card, in CSS pixels. */
const ALGORITHM_HEIGHT = 500;
/** How long to wait for a new slide to become visible. */
const APPEARS_MS = 2000;
const LOOK_MS = 100;
/** How far the host may seek beyond the played time. Limits how long the lab is busy. */
const AHEAD_US_MAX = 600e6;
const AHEAD_EVENTS_MAX = 100_000;
/** How long the next command waits for a run to reach its link's cursor. */
const ARRIVES_MS = 10_000;

type Tell = (type: string, content: object) => void;

export function listen(embed: Embed) {
  const { parent } = window;
  const origin = embed.options.parent;
  if (parent === window || origin === null) return;
  const around = location.ancestorOrigins?.[0];
  if (around !== undefined && around !== origin) return;

  const tell = (type: string, content: object = {}) => parent.postMessage({ netsplit: VERSION, type, ...content }, origin);
  const refuse = (id: MessageId, code: string, message: string) => tell("error", { id, code, message });

  /** Commands run in arrival order. */
  let before = Promise.resolve();
  addEventListener("message", (event) => {
    if (event.source !== parent || event.origin !== origin) return;
    if (event.data === "slide:start" || event.data === "slide:stop") {
      before = before.then(() => turn(embed, event.data === "slide:start")).catch(() => {});
      return;
    }
    const read = readCommand(event.data);
    if (!read.ok)
      return refuse(
        read.id,
        read.code,
        t("The embed received an invalid message. Check this field: {place}.", { place: read.place || "?" }),
      );
    // These do not wait for a download.
    if (read.command.type === "conceal") embed.figure?.conceal(read.command.concealed);
    if (read.command.type === "theme") embed.setTheme(read.command.theme);
    const step = async () => {
      const outcome = await obey(embed, read.command, tell);
      if ("code" in outcome) return tell("error", { id: read.id, ...outcome });
      tell("done", { id: read.id, state: stateOf(embed.app), ...outcome.answer });
    };
    // A failed command does not block the next one.
    before = before.then(step).catch(() => refuse(read.id, stopped().code, stopped().message));
  });
  void embed.loaded.then((app) => notice(app, tell, embed.figure));
  if (embed.figure) embed.figure.onRefusal = (message) => tell("refused", { message, mistakes: [] });
  tell("ready", { state: stateOf(embed.app) });

  let told = "";
  const measure = () => {
    // Ignore height-only changes, which the host page controls.
    const height = heightOf(embed.options, innerWidth, embed.app?.run);
    if (told === `${innerWidth} ${height}` || innerWidth === 0) return;
    told = `${innerWidth} ${height}`;
    tell("resize", { height });
    parent.postMessage({ subject: "lti.frameResize", height }, origin);
  };
  addEventListener("resize", measure);
  measure();
  void embed.loaded.then((app) => {
    measure();
    app.on(["open"], measure);
  });
}

/** The preferred height for these options, in CSS pixels. */
function heightOf(options: EmbedOptions, width: number, run: OpenRun | undefined): number {
  const { story, actions } = partsOf(options, run);
  const stage = Math.min(600, 120 + Math.round(width / 2));
  // Wide frames show the story beside the stage.
  const height = stage + (story && width < 960 ? 100 : 0) + (actions ? 50 : 0);
  if (!options.algorithm) return height;
  return width < 720 ? height + ALGORITHM_HEIGHT : Math.max(height, ALGORITHM_HEIGHT);
}

/** Handles entering or leaving the embed's slide. */
async function turn(embed: Embed, comes: boolean) {
  if (!comes) return void (embed.app?.run.playing && embed.app.time.pause());
  if (!embed.options.slides) return;
  for (let waited = 0; waited < APPEARS_MS && !(await embed.visible()); waited += LOOK_MS)
    await new Promise((again) => setTimeout(again, LOOK_MS));
  if (await embed.visible()) await embed.play("host");
}

/** A command's error, or what its reply carries besides the state. */
type Outcome = { code: string; message: string } | { answer?: object };

async function obey(embed: Embed, command: Command, tell: Tell): Promise<Outcome> {
  if (command.type === "state" || command.type === "theme" || (command.type === "pause" && !embed.app)) return {};
  if (command.type === "conceal") return {};
  if (command.type === "keep") return { answer: { kept: (await embed.figure?.keep()) ?? null } };
  if (command.type === "resume") {
    embed.figure?.resume(command.kept);
    return {};
  }
  if (command.type === "offer") {
    announceLesson(command);
    const isKept = embed.openFirst(async (app) => {
      const refused = await openLesson(app, command.text);
      if (refused) tell("refused", refused);
    });
    embed.figure?.receive(command.text);
    if (isKept) return {};
  }
  if (command.type === "program") return offerProgram(embed, command.name, command.file, tell);
  if (command.type === "watch") return watch(embed, tell, (watch) => watch.watchButtons(command.intents));
  if (command.type === "watch-points") return watch(embed, tell, (watch) => watch.watchPoints(command.words));
  if (command.type === "point") return watch(embed, tell, (watch) => watch.point(command.words));
  if (command.type === "watch-settings") return control(embed, tell, (readings) => readings.watchSettings(command.words));
  if (command.type === "watch-outputs") return control(embed, tell, (readings) => readings.watchOutputs(command.words));
  if (command.type === "preset") return control(embed, tell, (readings) => readings.preset(command.words));
  if (command.type === "set") return control(embed, tell, (readings) => readings.set(command.words));
  if (command.type === "press" && embed.figure && typeof command.intent === "string")
    return pressOnFigure(embed, embed.figure, command.intent);
  // Out of view nothing is loaded, and nothing plays.
  if ((command.type === "play" || !embed.app) && !(await embed.visible())) {
    return { code: "out-of-view", message: t("The embed is out of view.") };
  }
  if (command.type === "lesson" || command.type === "offer") {
    const refused = await embed.loadWith((app) => openLesson(app, command.text));
    return refused ? { code: "refused", ...refused } : {};
  }
  const app = await embed.load();
  const { lab } = app;
  if (!lab) return stopped();
  if (app.run.awaitsRun && ["play", "step", "seek", "act", "press"].includes(command.type))
    return { code: "refused", message: t("This run has code, and only the reader can start it.") };
  switch (command.type) {
    case "play":
      app.presenter.play(true);
      return {};
    case "pause":
      app.time.pauseForReader();
      return {};
    case "verdicts":
      return { answer: { verdicts: app.run.verdicts().map(verdictOf) } };
    case "challenge":
    case "tests":
    case "prediction":
      return { answer: { [command.type]: RESULTS[command.type](app) } };
    case "link": {
      const link = lab.link();
      return link.ok
        ? { answer: { link: sharedUrl(addressOf(await textOf(link.value))) } }
        : { code: "refused", message: refusal(link.error) };
    }
    case "assign": {
      const { assign } = await import("./assignment.ts");
      return { answer: { resumed: await assign(app, command.work, (progress) => tell("progress", { progress })) } };
    }
    case "act":
    case "press": {
      const { pressForHost } = await import("./lab.ts");
      const result = await pressForHost(app, command.type === "act" ? { actions: [command.action] } : command.intent);
      return result.ok ? {} : { code: "refused", message: refusal(result.error) };
    }
    case "step":
      await (command.way === 1 ? app.time.step(command.kind, { byHost: true }) : app.time.stepBack(command.kind));
      return {};
    case "seek": {
      const { end_us, events } = lab.cursor();
      const far = "event" in command ? command.event > events + AHEAD_EVENTS_MAX : command.time_us > end_us + AHEAD_US_MAX;
      if (far) return { code: "too-far", message: t("Cannot seek that far past the played part of the run.") };
      await ("event" in command ? app.time.seekEvent(command.event) : app.time.seekTime(command.time_us));
      return {};
    }
    case "open": {
      const { openForHost } = await import("./lab.ts");
      const run = app.run.n;
      const opened = openForHost(app, command.address, embed.options);
      const onItsWay = new Promise((answer) => setTimeout(() => answer(app.run.n !== run), ARRIVES_MS));
      return (await Promise.race([opened, onItsWay])) || (await opened)
        ? {}
        : { code: "refused", message: app.caption.current.text };
    }
  }
}

/** Keeps a program file for the reader's *Run*, without loading the lab for that. */
function offerProgram(embed: Embed, name: string, file: Blob, tell: Tell): Outcome {
  void embed.loaded.then(async () => {
    const { takeProgram } = await import("./lab.ts");
    const message = await takeProgram(name, file);
    if (message) tell("refused", { message, mistakes: [] });
  });
  return {};
}

let watching: Promise<FigureWatch> | null = null;

/** Passes on the words of the page's buttons and pointing words, without loading the lab for that. */
function watch(embed: Embed, tell: Tell, use: (watch: FigureWatch) => void): Outcome {
  watching ??= import("./figure-watch.ts").then(({ FigureWatch }) => new FigureWatch(embed, tell));
  watching.then(use, () => (watching = null));
  return {};
}

let readings: FigureReadings | null = null;

/** Passes on the words of the page's sliders and outputs. */
async function control(embed: Embed, tell: Tell, use: (readings: FigureReadings) => unknown): Promise<Outcome> {
  if (!embed.figure) return { code: "refused", message: t("Only a figure has sliders and outputs.") };
  readings ??= new (await import("./figure-readings.ts")).FigureReadings(embed, embed.figure, tell);
  await use(readings);
  return {};
}

/** A figure takes a press even out of view, and shows its effect when it returns. */
async function pressOnFigure(embed: Embed, figure: Figure, words: string): Promise<Outcome> {
  const app = await embed.load();
  if (!app.lab) return stopped();
  const { press } = await import("./lab.ts");
  const message = await press(app, figure, words);
  return message === null ? {} : { code: "refused", message };
}

/** The error for a lab that failed to load or crashed, possibly during a command. */
const stopped = () => ({ code: "stopped", message: t("The lab is not running.") });

/** The run state sent to the host page. */
function stateOf(app: App | null) {
  const lab = app?.lab;
  if (!app || !lab) return { loaded: false, playing: false };
  const { at_us, event, events, end_us, playing } = lab.cursor();
  const verdicts = app.run.verdicts();
  const many = (status: string) => verdicts.filter((verdict) => verdict.status === status).length;
  return {
    loaded: true,
    playing,
    scenario: app.run.scenario?.id ?? "",
    seed: lab.seed(),
    at_us,
    event,
    events,
    end_us,
    caption: app.caption.text,
    steps: lab.steps().map((step) => step.done),
    goal: isComplete(app),
    ...(app.run.program && { waits: app.run.awaitsRun }),
    verdicts: { holds: many("holds"), violated: many("violated"), unknown: many("unknown") },
    // A fingerprint describes one moment, so only a paused run has one.
    fingerprint: playing ? null : lab.fingerprint(),
  };
}

const verdictOf = ({ property, name, status, text, witness, run }: Verdict) => ({
  property,
  name,
  status,
  text,
  at_us: witness?.at_us ?? null,
  event: witness?.event_n ?? null,
  ...(run && { run }),
});

/** Starts notifying the host page of changes. */
function notice(app: App, tell: Tell, figure: Figure | null) {
  let told = "";
  const toldResults = new Map<string, string>();
  let due = 0;
  let statuses = statusesOf(app);
  /** The run whose goal was met. An earlier frame has told that of a kept run. */
  let completed = figure?.options.isKept && isComplete(app) ? app.run.n : -1;
  let at = { run: app.run.n, branch: app.lab?.cursor().branch, event: app.lab?.cursor().event ?? 0 };

  const look = () => {
    due = 0;
    if (app.run.isPreview) return;
    for (const [type, resultOf] of Object.entries(RESULTS)) {
      const result = resultOf(app);
      if (JSON.stringify(result) !== (toldResults.get(type) ?? "null")) tell(type, { [type]: result });
      toldResults.set(type, JSON.stringify(result));
    }
    const state = stateOf(app);
    // Other code may give a run with the same state.
    const text = JSON.stringify([state, app.run.n]);
    if (text === told) return;
    told = text;
    tell("state", { state });
    const { lab } = app;
    if (!lab) return;
    const { branch, event } = lab.cursor();
    const onward = at.run === app.run.n && at.branch === branch && event > at.event;
    const rows = onward ? lab.recentEvents("story", EVENTS_MAX).filter((row) => row.n >= at.event) : [];
    const lines = lab.linesOf(rows.map(({ n }) => n));
    for (const [index, { n, at_us, kind, key, node, text }] of rows.entries())
      tell("event", { event: { n, at_us, kind, key, node, text, line: lines[index] ?? null } });
    const before = statuses;
    statuses = statusesOf(app);
    for (const verdict of at.run === app.run.n ? app.run.verdicts() : [])
      if (before.get(`${verdict.run} ${verdict.property}`) !== verdict.status) tell("verdict", { verdict: verdictOf(verdict) });
    if (isComplete(app) && completed !== app.run.n) {
      completed = app.run.n;
      tell("completed", { state });
    }
    at = { run: app.run.n, branch, event };
  };
  const lookSoon = () => {
    if (due === 0) due = window.setTimeout(look, NOTICE_MS);
  };
  app.on(["open", "moment", "branches", "caption", "failed", "code"], lookSoon);
  // A prediction changes nothing in the app.
  addEventListener("change", lookSoon);
  if (figure || isComplete(app) || Object.values(RESULTS).some((resultOf) => resultOf(app))) lookSoon();
}

/** The status of each property. */
const statusesOf = (app: App): Map<string, string> =>
  new Map(app.run.verdicts().map(({ run, property, status }) => [`${run} ${property}`, status]));
