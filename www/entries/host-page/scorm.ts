/** The page of a SCORM package, which `share/dialog/scorm.ts` writes. It frames the one-file copy, and reports to the platform. */

import { h, setText } from "../../base/dom.ts";
import type { Progress } from "../embed/assignment.ts";
import { ASK_MS, connect, type Message } from "./frame.ts";
import { Attempt } from "./scorm-attempt.ts";
import { activityOf, forgetReader } from "./scorm-copy.ts";
import { type Database, openDatabase } from "./scorm-database.ts";
import { findApi, isReachable, Platform } from "./scorm-platform.ts";
import { gradeStatus, savingStatus, workWarning } from "./scorm-status.ts";
import { language, t } from "./words.ts";

/** A platform blocks the page while it saves. So work waits for a pause of this length, but no longer than the maximum. */
const REST_MS = 1500;
const UNSAVED_MS_MAX = 15_000;
/** The wait after a failed report doubles from the first to the second. */
const RETRY_MS_MIN = 2000;
const RETRY_MS_MAX = 30_000;
/** A hidden tab never learns that a report has arrived, so its retries become rarer. */
const HIDDEN_RETRY_MS_MAX = 600_000;

/** The start of the assignment, its scenario's id, which is empty for a lesson file, and its view settings. */
const { address = "", scenario = "", query = "" } = document.body.dataset;
let attempt: Attempt | null = null;
let embed: ReturnType<typeof connect>;
/** A problem with the saved work. It stays until the learner has saved other work. */
let loss = "";
let resumedMs = 0;
/** False while the learner is in a run that has left the scenario, as after a change of the cluster's size. */
let isAssigned = true;
/** Whether the embed has failed to start, and offers to try again. */
let awaitsRetry = false;
/** Whether the next press of the button discards the run. */
let isConfirming = false;
let timer = 0;
let unsavedSinceMs: number | null = null;
let retryMs = RETRY_MS_MIN;

const status = h("span", { role: "status" });
const saving = h("span");
const again = h("button", { type: "button", onclick: startOver, onblur: () => confirming(false) });
// An iPhone has no full screen for elements.
const fullScreen = h("button", { type: "button", hidden: !document.fullscreenEnabled, onclick: toggleFullScreen });
void openDatabase().then(start);

function start(database: Database) {
  attempt = beginAttempt(database);
  if (attempt?.hasLostWork) loss = t("The platform cut off your latest work. The browser in which you did it may still have it.");
  resumedMs = attempt?.work?.savedMs ?? 0;

  const url = new URL(`netsplit.html?embed=1&story=1&links=0&picture=none&lang=${language}${address}`, location.href);
  for (const [name, value] of new URLSearchParams(query)) url.searchParams.set(name, value);
  if (attempt) {
    url.searchParams.set("reader", attempt.reader);
    url.searchParams.set("storage", "0");
  }
  embed = connect(url, document.title, receive);
  // The lower edge of a platform's frame is often out of view.
  document.body.append(h("header", null, h("p", null, status, " ", saving), again, fullScreen), h("main", null, embed.frame));
  show();
  void report();

  document.addEventListener("fullscreenchange", show);
  document.addEventListener("visibilitychange", followVisibility);
  addEventListener("online", report);
  addEventListener("pagehide", () => attempt?.finish());
  // A page that returns from the browser's cache has already ended its visit.
  addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
}

function followVisibility() {
  // A phone may discard a hidden page without another event.
  if (document.hidden && unsavedSinceMs !== null) void report();
  // The platform must see this event first, and stop sending beacons.
  if (!document.hidden && attempt?.hasFailed) reportIn(0);
}

function beginAttempt(database: Database) {
  const api = findApi();
  const platform = api && Platform.connect(api);
  if (!platform) return null;
  const activity = activityOf(location.pathname, scenario || document.title);
  const channel = new BroadcastChannel("netsplit.scorm");
  return new Attempt(platform, { activity, storage: () => localStorage, database, channel, isReachable, nowMs: Date.now });
}

function receive({ type, id, code, state, progress, resumed }: Message) {
  if (type === "ready" || (awaitsRetry && state?.loaded)) assign();
  if (id === "assign" && code === "out-of-view") setTimeout(assign, ASK_MS);
  if (id === "assign" && code === "stopped") awaitsRetry = true;
  if (resumed === false) loss ||= t("Your saved run does not open in this version of the assignment.");
  if (type === "progress") isAssigned = progress !== null;
  if (progress && attempt) record(attempt, progress);
  show();
}

function assign() {
  awaitsRetry = false;
  embed.send({ type: "assign", id: "assign", work: attempt?.work?.text ?? "" });
}

function record(attempt: Attempt, progress: Progress) {
  const before = attempt.result.score;
  attempt.record(progress);
  if (attempt.work && attempt.work.savedMs > resumedMs) loss = "";
  if (attempt.result.score !== before) return void report();
  // The retry that is due takes this work along.
  if (attempt.hasFailed) return;
  unsavedSinceMs ??= performance.now();
  reportIn(Math.min(REST_MS, unsavedSinceMs + UNSAVED_MS_MAX - performance.now()));
}

function reportIn(ms: number) {
  clearTimeout(timer);
  timer = window.setTimeout(report, ms);
}

async function report() {
  if (!attempt) return;
  clearTimeout(timer);
  unsavedSinceMs = null;
  await attempt.report();
  if (attempt.isConfirmed) forgetReader(attempt.reader);
  show();
  if (attempt.hasFailed) {
    retryMs = Math.min(retryMs, document.hidden ? HIDDEN_RETRY_MS_MAX : RETRY_MS_MAX);
    reportIn(retryMs);
    retryMs *= 2;
    return;
  }
  // The learner may have worked on while a retry was under way.
  if (retryMs > RETRY_MS_MIN && !attempt.isWorkReceived) reportIn(REST_MS);
  retryMs = RETRY_MS_MIN;
}

/** A platform may block `confirm`, so the run goes only at a second press. The result and the code stay. */
function startOver() {
  if (isConfirming) embed.send({ type: "open", address });
  confirming(!isConfirming);
}

function confirming(is: boolean) {
  isConfirming = is;
  show();
}

async function toggleFullScreen() {
  if (document.fullscreenElement) return document.exitFullscreen();
  await document.documentElement.requestFullscreen();
  embed.frame.focus();
}

function show() {
  const sentences = [gradeStatus(attempt), loss, attempt && workWarning(attempt)];
  if (!isAssigned) sentences.push(t("This run is not your assignment. Start over to return to it."));
  setText(status, sentences.filter(Boolean).join(" "));
  setText(saving, attempt && isAssigned && !loss ? savingStatus(attempt) : "");
  setText(again, isConfirming ? t("Discard your run and start over") : t("Start over"));
  setText(fullScreen, document.fullscreenElement ? t("Exit full screen") : t("Full screen"));
}
