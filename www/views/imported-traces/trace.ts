/**
 * `<netsplit-foreign>` shows an imported trace in place of the lab. Two panel tabs list and inspect its events. The run keeps its
 * position, and one click returns to it.
 */

import { html, nothing, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import type { Parts } from "../../app/app.ts";
import { Part, TabPart } from "../../app/elements/part.ts";
import type { OpenTrace } from "../../app/run/runs.ts";
import { redraw } from "../../base/dom.ts";
import { language, t } from "../../base/language.ts";
import { singleKey } from "../../base/preferences.ts";
import { requestFrame } from "../../base/settled.ts";
import { count, exactTime } from "../../base/words.ts";
import type { TraceDiagram, TraceEventRow, TraceText } from "../../netsplit.js";
import { button, fieldList, fragment, table } from "../../ui/templates.ts";
import { checks } from "./checks.ts";
import { executionName, others, selectEvent, selectedOf } from "./names.ts";
import { findings, showTrace } from "./open.ts";
import "../space-time/diagram.ts";

type App = Parts<"wasm" | "run" | "time" | "look" | "runs">;

/** The number of rendered rows. */
const WINDOW = 60;
/** Differences that are listed at a time. */
const LISTED = 50;

/** Adds or removes the trace element as traces open and close. */
export function showTraces(app: App) {
  const root = document.querySelector("netsplit-lab");
  const sync = () => {
    root?.toggleAttribute("data-foreign", app.runs.trace !== null);
    const there = root?.querySelector("netsplit-foreign");
    if (app.runs.trace && !there) root?.querySelector("main")?.prepend(document.createElement("netsplit-foreign"));
    if (app.runs.trace || !there) return;
    const focused = there.contains(document.activeElement);
    there.remove();
    if (focused) (root?.querySelector("netsplit-stage [role=listbox]") as HTMLElement | null)?.focus();
  };
  app.on(["open", "failed"], sync);
  sync();
}

function show(app: App, trace: OpenTrace, execution: number, beside: OpenTrace["beside"]) {
  const itself = beside?.trace === trace && beside.execution === execution;
  Object.assign(trace, { execution, beside: itself ? null : beside, side: 0 });
  selectEvent(app, null);
}

/** @param options pairs of a number and its text */
function choice(label: string, key: string, options: [number, string][], chosen: number, choose: (n: number) => void) {
  const option = ([n, text]: [number, string]) => html`<option value=${n} .selected=${live(n === chosen)}>${text}</option>`;
  const change = ({ target }: Event) => choose(Number((target as HTMLSelectElement).value));
  return html`<label class="field">${label}<select data-key=${key} @change=${change}>${options.map(option)}</select></label>`;
}

/** The file's errors and notes. Errors are unfolded. */
function foldedFindings({ findings: found, unlisted }: TraceText) {
  if (found.length === 0) return null;
  const errors = found.filter((each) => each.weight === "error").length;
  const summary =
    errors > 0
      ? t("{n} {n|error|errors} in this file", { n: errors })
      : t("{n} {n|note|notes} on this file", { n: found.length });
  const more = unlisted > 0 ? html`<p>${t("{n} more {n|is|are} not listed.", { n: unlisted })}</p>` : null;
  return html`<details ?open=${errors > 0}><summary>${summary}</summary>${findings(found)}${more}</details>`;
}

class Foreign extends Part<keyof App> {
  #head = Object.assign(document.createElement("div"), { className: "foreign-head" });
  #differences = Object.assign(document.createElement("section"), { className: "foreign-differences", hidden: true });
  #about = Object.assign(document.createElement("div"), { className: "foreign-about" });
  /** How many differences are listed. */
  #listed = LISTED;

  setUp() {
    this.#render("");
    this.addEventListener("compared", () => {
      this.#listed = LISTED;
      this.#drawDifferences();
    });
    this.addEventListener("told", (event) => {
      const text = (event as CustomEvent<string>).detail;
      this.#render(text);
      if (text !== "") this.#body.scrollTop = 0;
    });
    this.on(["open", "look", "panel"], () => this.#draw());
    this.#draw();
    // The opening control is gone or hidden, so focus the trace.
    this.later(() => this.#body.focus(), 0);
  }

  get #body() {
    return this.querySelector(".foreign-body") as HTMLElement;
  }

  /** @param order the diagram's sentence about the order of events */
  #render(order: string) {
    render(
      html`
        ${this.#head}
        <div class="foreign-diagram"><netsplit-space-time></netsplit-space-time></div>
        <div class="foreign-body" tabindex="0" role="region" aria-label=${t("Trace")}>
          <p class="foreign-order" ?hidden=${order === ""}>${order}</p>${this.#differences}${this.#about}
        </div>`,
      this,
    );
  }

  #draw() {
    const { trace } = this.app.runs;
    if (!trace) return;
    const about = trace.file.about(language());
    const execution = about.executions[trace.execution];
    if (!execution) return;
    // End the comparison if the other file was closed.
    if (trace.beside && !this.app.runs.traces.includes(trace.beside.trace)) trace.beside = null;
    if (!trace.beside) this.#differences.hidden = true;
    const candidates = others(trace, this.app.runs.traces);
    const names = candidates.map(({ trace: other, execution }) => executionName(other, execution, trace));
    const beside = candidates.findIndex(
      ({ trace: other, execution }) => other === trace.beside?.trace && execution === trace.beside.execution,
    );
    redraw(this.#head, [trace.n, trace.execution, about.partial, this.app.look.tab !== null, names, beside], () => [
      fragment(html`
        <p class="chip-text">${t("Imported")}</p>
        ${about.partial ? html`<p class="chip-text partial">${t("Partial")}</p>` : null}
        <h2>${trace.name}</h2>
        ${about.executions.length > 1 ? this.#executions(trace, about.executions) : null}
        ${candidates.length > 0 ? this.#compare(trace, candidates, names, beside) : null}
        <span class="space"></span>
        ${button(t("Back to the lab"), () => showTrace(this.app, null), { key: "back" })}
        <button type="button" data-key="details" aria-expanded=${this.app.look.tab !== null}
          aria-keyshortcuts=${singleKey("d") || nothing} @click=${() => this.app.look.togglePanel()}>${t("Details")}</button>`),
    ]);
    const hosts = execution.hosts.filter(([, events]) => events > 0).map(([name, events]) => [name, count(events)]);
    const size = `${t("{n} {n|event|events}", { n: execution.events })}, ${t("{n} {n|host|hosts}", { n: hosts.length })}`;
    const leftOut = execution.left_out > 0 ? `; ${t("{n} could not be used", { n: execution.left_out })}` : "";
    redraw(this.#about, [trace.n, trace.execution, about, trace.wording, language()], () => [
      checks(this.app, trace),
      fragment(html`
        <p>${t("Another program recorded this trace, so you cannot play or change it.")}</p>
        <p>${size}${leftOut}.</p>
        ${foldedFindings(about)}
        ${table([t("Host"), t("Events")], hosts)}`),
    ]);
  }

  #executions(trace: OpenTrace, executions: TraceText["executions"]) {
    const label = trace.beside ? t("Execution A") : t("Execution");
    const names = executions.map(({ events }, n) => `${executionName(trace, n)} (${count(events)})`);
    const choose = (n: number) => show(this.app, trace, n, trace.beside ?? null);
    return choice(label, "execution", [...names.entries()], trace.execution, choose);
  }

  #compare(trace: OpenTrace, candidates: NonNullable<OpenTrace["beside"]>[], names: string[], beside: number) {
    const label = trace.beside ? t("Execution B") : t("Compare with");
    const choose = (n: number) => show(this.app, trace, trace.execution, candidates[n] ?? null);
    return choice(label, "compare", [[-1, t("nothing")], ...names.entries()], beside, choose);
  }

  /** Summarizes what the executions share, and links to each difference. */
  #drawDifferences() {
    const diagram = this.querySelector("netsplit-space-time") as
      | (Element & { diagram: TraceDiagram | null; showDifference: (number: number) => void })
      | null;
    const diff = diagram?.diagram?.traceDiff() ?? null;
    this.#differences.hidden = diff === null;
    if (!diagram || !diff) return;
    const listed = Math.min(this.#listed, diff.differences);
    const rows = Array.from({ length: listed }, (_, n) => diagram.diagram?.traceDifference(n)?.text ?? "");
    const summary = t(
      "{same} {same|event is|events are} in both, {a} only in A, {b} only in B. Shared events with different causes or fields: {n}.",
      { same: diff.same, a: count(diff.only[0]), b: count(diff.only[1]), n: count(diff.otherwise) },
    );
    const items = rows.map(
      (text, n) => html`<li>${button(text, () => diagram.showDifference(n), { key: `difference ${n}` })}</li>`,
    );
    if (listed < diff.differences)
      items.push(html`<li class="more">${button(t("More differences"), () => this.#more(), { key: "more" })}</li>`);
    redraw(this.#differences, [diff, rows, language()], () => [
      fragment(html`
        <h3>${t("A: {a}, B: {b}", { a: diff.names[0], b: diff.names[1] })}</h3>
        <p>${summary}</p>
        ${diff.rough ? html`<p>${t("The executions differ so much that the comparison may have missed shared events.")}</p>` : null}
        ${rows.length === 0 ? html`<p>${diff.text}</p>` : html`<ol class="events">${items}</ol>`}`),
    ]);
  }

  #more() {
    this.#listed += LISTED;
    this.#drawDifferences();
  }
}
customElements.define("netsplit-foreign", Foreign);

class ForeignEvents extends TabPart<keyof App> {
  #list = Object.assign(document.createElement("ol"), { className: "events" });
  #sought = "";
  /** The matches so far, or null to list all events. */
  #found: number[] | null = null;
  /** The next event to search. */
  #next = 0;
  /** The first row of the window; null follows the selection. */
  #from: number | null = null;
  #of = "";

  setUp() {
    this.keep(["look"], () => this.#draw());
  }

  /** The choice of which execution's events to list. */
  #sides(trace: OpenTrace) {
    const { beside, side } = trace;
    if (!beside) return null;
    const names = [`A: ${executionName(trace)}`, `B: ${executionName(beside.trace, beside.execution, trace)}`];
    return choice(t("Execution"), "side", [...names.entries()], side ?? 0, (n) => {
      trace.side = n;
      selectEvent(this.app, null);
    });
  }

  #seek({ target }: Event) {
    this.#sought = (target as HTMLInputElement).value.trim();
    this.#of = "";
    this.#draw();
  }

  #draw() {
    const { trace } = this.app.runs;
    if (!trace) return;
    const { file, execution: number } = selectedOf(trace);
    const execution = file.about().executions[number];
    if (!execution) return;
    const of = JSON.stringify([
      trace.n,
      trace.execution,
      trace.beside && [trace.side, trace.beside.trace.n],
      number,
      this.#sought,
    ]);
    if (of !== this.#of) {
      this.#of = of;
      this.#found = this.#sought === "" ? null : [];
      this.#next = 0;
      this.#from = null;
    }
    if (this.#found && this.#next < execution.events) {
      const { found, next } = file.search(number, this.#sought, this.#next);
      this.#found.push(...found);
      this.#next = next;
    }
    const searching = this.#found !== null && this.#next < execution.events;
    const length = this.#found ? this.#found.length : execution.events;
    const selected = trace.event === null ? -1 : this.#found ? this.#found.indexOf(trace.event) : trace.event;
    const from = Math.max(0, Math.min(this.#from ?? Math.max(0, selected - WINDOW / 2), length - 1));
    const to = Math.min(length, from + WINDOW);
    const rows = this.#found
      ? this.#found.slice(from, to).flatMap((n) => file.events(number, n, n + 1))
      : file.events(number, from, to);
    redraw(this.#list, [of, from, to, length > to, trace.event], () => [
      from > 0 && this.#more("earlier", t("Earlier events"), Math.max(0, from - WINDOW)),
      ...rows.map((row) => this.#row(row, row.n === trace.event)),
      to < length && this.#more("later", t("Later events"), to),
    ]);
    render(
      html`
        <div ?hidden=${!trace.beside}>${this.#sides(trace)}</div>
        <label class="field">${t("Filter")}<input type="search" @input=${(event: Event) => this.#seek(event)} /></label>
        <p class="muted" role="status">${this.#status(searching, length, execution.events)}</p>
        ${this.#list}`,
      this,
    );
    if (searching) requestFrame(() => this.isConnected && this.#draw());
  }

  #status(searching: boolean, listed: number, all: number) {
    if (searching) return t("Reading events: {read} of {all}.", { read: count(this.#next), all: count(all) });
    if (listed === 0) return t("No event matches {sought}.", { sought: this.#sought });
    return this.#found ? t("{n} of {all} {all|event|events}", { n: listed, all }) : "";
  }

  #row({ n, since_us, host, host_n, text }: TraceEventRow, selected: boolean) {
    const place = since_us === null ? html`<bdi>${host}</bdi> ${host_n}` : html`${exactTime(since_us)} <bdi>${host}</bdi>`;
    return fragment(html`<li aria-current=${selected || nothing}><button type="button" data-key=${n}
      @click=${() => selectEvent(this.app, n)}><span class="muted">${place}</span> <bdi>${text}</bdi></button></li>`);
  }

  #more(key: string, label: string, from: number) {
    const go = () => {
      this.#from = from;
      this.#draw();
    };
    return fragment(html`<li class="more">${button(label, go, { key })}</li>`);
  }
}
customElements.define("netsplit-foreign-events", ForeignEvents);

class ForeignInspect extends TabPart<keyof App> {
  #body = document.createElement("div");

  setUp() {
    this.append(this.#body);
    this.keep(["look"], () => this.#draw());
  }

  #draw() {
    const { trace } = this.app.runs;
    if (!trace) return;
    const { file, execution } = selectedOf(trace);
    const row = trace.event === null ? undefined : file.events(execution, trace.event, trace.event + 1)[0];
    redraw(this.#body, [trace.n, execution, trace.beside && [trace.side, trace.beside.trace.n], row?.n ?? null], () => [
      fragment(row ? this.#event(trace, row) : html`<p class="muted">${t("Select an event to see its clock.")}</p>`),
    ]);
  }

  #event(trace: OpenTrace, row: TraceEventRow) {
    const { file, execution } = selectedOf(trace);
    const { beside, side } = trace;
    const fields = [
      ...(beside
        ? [
            [
              t("Execution"),
              side === 1 ? `B: ${executionName(beside.trace, beside.execution, trace)}` : `A: ${executionName(trace)}`,
            ],
          ]
        : []),
      [t("Host"), row.host],
      [t("Event"), t("{n} on this host", { n: row.host_n })],
      ...(row.line > 0 ? [[t("Line"), row.file ? `${row.file}:${row.line}` : count(row.line)]] : []),
      ...(row.since_us === null ? [] : [[t("Time"), exactTime(row.since_us)]]),
      ...(row.at_us === null || row.at_us === row.since_us ? [] : [[t("Logged time"), exactTime(row.at_us)]]),
      ...row.fields,
    ];
    const others = [...(row.before === null ? [] : [row.before]), ...row.parents].flatMap((n) =>
      file.events(execution, n, n + 1),
    );
    const clock = row.clock.map(([host, n]) => [host, count(n)]);
    const item = ({ n, host, host_n, text }: TraceEventRow) => html`
      <li><button type="button" data-key="to ${n}"
        @click=${() => selectEvent(this.app, n)}><span class="muted"><bdi>${host}</bdi> ${host_n}</span> <bdi>${text}</bdi></button></li>`;
    return html`
      <h3>${row.text || t("Event with no text")}</h3>
      ${fieldList(fields)}
      <h4>${t("Clock")}</h4>
      ${table([t("Host"), t("Known events")], clock)}
      ${others.length > 0 ? html`<h4>${t("Happens after")}</h4><ol class="events">${others.map(item)}</ol>` : null}`;
  }
}
customElements.define("netsplit-foreign-inspect", ForeignInspect);

class ForeignProperties extends TabPart<keyof App> {
  setUp() {
    this.keep(["look"], () => {
      const { trace } = this.app.runs;
      if (!trace) return;
      redraw(this, [trace.n, trace.execution, trace.wording, language()], () => [
        checks(this.app, trace) ?? document.createElement("netsplit-foreign-none"),
      ]);
    });
  }
}
customElements.define("netsplit-foreign-properties", ForeignProperties);

class ForeignNone extends TabPart<keyof App> {
  setUp() {
    const text = t("An imported trace is read-only. There is no simulation to play, check or inject faults into.");
    render(html`<p class="muted">${text}</p>`, this);
  }
}
customElements.define("netsplit-foreign-none", ForeignNone);
