/** The page of a SCORM package, which `share/scorm.ts` writes. It frames the one-file copy, and reports to the platform. */

import { h, setText } from "../ui/dom.ts";
import { connect, type Message } from "./frame.ts";
import { Attempt, WORK_MAX } from "./scorm-attempt.ts";
import { language, t } from "./words.ts";

/** The wait before work is saved. A platform may make a blocking request for it. */
const SAVE_MS = { paused: 300, playing: 10_000 };

/** The start of the assignment, and its scenario's id. That of a lesson file is empty. */
const { address = "", scenario = "" } = document.body.dataset;
const attempt = Attempt.begin();
let isAssigned = true;
let isSolved = false;
/** Whether the next press of the button discards the saved work. */
let isConfirming = false;
let saved: ReturnType<Attempt["save"]> | null = null;
let due: { timer: number; isPlaying: boolean } | null = null;

const url = new URL(`netsplit.html?embed=1&story=1&lang=${language}${attempt?.work || address}`, location.href);
if (attempt) url.searchParams.set("reader", attempt.reader);
const { frame, send } = connect(url, document.title, receive);
const status = h("span", { role: "status" });
const keep = h("a", { target: "_blank", hidden: true }, t("Link to your work"));
const again = h("button", { type: "button", onclick: press, onblur: () => confirming(false) });
document.body.append(h("main", null, frame), h("footer", null, h("p", null, status, " ", keep), again));
show();
addEventListener("pagehide", () => attempt?.finish());

/** Returns to the assignment, or starts it over. A platform may block `confirm`, so saved work goes only at a second press. */
function press() {
  if (!isAssigned) send({ type: "open", id: "back", address: attempt?.work || address });
  else if (isConfirming || !attempt?.work) send({ type: "open", address });
  confirming(isAssigned && !isConfirming && Boolean(attempt?.work));
}

function confirming(is: boolean) {
  isConfirming = is;
  show();
}

function receive({ type, id, state, link }: Message) {
  // The saved work is damaged.
  if (type === "error" && id === "back") send({ type: "open", address });
  if (!attempt || !state?.loaded) return;
  // The reader can follow links to other scenarios.
  isAssigned = state.scenario === scenario;
  if (isAssigned && (isSolved ||= type === "completed")) attempt.pass();
  if (isAssigned && id === "work" && link) {
    saved = attempt.save(new URL(link).hash);
    keep.href = link;
  } else if (isAssigned) saveSoon(state.playing && type !== "completed");
  show();
}

function saveSoon(isPlaying: boolean) {
  if (due && (isPlaying || !due.isPlaying)) return;
  clearTimeout(due?.timer);
  const save = () => {
    due = null;
    send({ type: "link", id: "work" });
  };
  due = { timer: window.setTimeout(save, isPlaying ? SAVE_MS.playing : SAVE_MS.paused), isPlaying };
}

function show() {
  keep.hidden = !isAssigned || saved === null || saved === "saved";
  setText(
    again,
    !isAssigned ? t("Back to your assignment") : isConfirming ? t("Discard your run and start over") : t("Start over"),
  );
  setText(status, sentences().join(" "));
}

function sentences() {
  if (!attempt) return [t("No learning platform was found, so neither your result nor your work is saved.")];
  if (!isAssigned) return [t("This scenario is not your assignment.")];
  const unpassed = isSolved ? t("Solved, but the platform did not save the result.") : t("Not passed yet.");
  const work = {
    saved: t("Your last run is saved."),
    "too-long": t("Your last run is not saved: it exceeds the platform's {max} characters. Keep its link.", { max: WORK_MAX }),
    refused: t("The platform did not save your last run. Keep its link."),
  };
  return [attempt.hasPassed ? t("Passed.") : unpassed, ...(saved ? [work[saved]] : [])];
}
