/**
 * `<netsplit-foreign>` shows an imported trace in place of the lab. Two panel tabs list and inspect its events. The run keeps its
 * position, and one click returns to it.
 */

import { html } from "lit-html";
import type { App } from "../../app/app.ts";
import { Part, TabPart } from "../../app/elements/part.ts";
import type { OpenTrace } from "../../app/run/runs.ts";
import { h, redraw, setText } from "../../base/dom.ts";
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

class Foreign extends Part {
  #head = h("div", { class: "foreign-head" });
  #diagram = h("div", { class: "foreign-diagram" });
  #differences = h("section", { class: "foreign-differences", hidden: true });
  #order = h("p", { class: "foreign-order", hidden: true });
  #about = h("div", { class: "foreign-about" });
  #body = h(
    "div",
    { class: "foreign-body", tabindex: 0, role: "region", "aria-label": t("Trace") },
    this.#order,
    this.#differences,
    this.#about,
  );
  /** How many differences are listed. */
  #listed = LISTED;

  setUp() {
    this.append(this.#head, this.#diagram, this.#body);
    this.#diagram.append(document.createElement("netsplit-space-time"));
    this.addEventListener("compared", () => {
      this.#listed = LISTED;
      this.#drawDifferences();
    });
    this.addEventListener("told", (event) => {
      const text = (event as CustomEvent<string>).detail;
      setText(this.#order, text);
      this.#order.hidden = text === "";
      if (text !== "") this.#body.scrollTop = 0;
    });
    this.on(["open", "look", "panel"], () => this.#draw());
    this.#draw();
    // The opening control is gone or hidden, so focus the trace.
    this.later(() => this.#body.focus(), 0);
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
    const errors = about.findings.filter((each) => each.weight === "error").length;
    const candidates = others(trace, this.app.runs.traces);
    const names = candidates.map(({ trace: other, execution }) => executionName(other, execution, trace));
    const beside = candidates.findIndex(
      ({ trace: other, execution }) => other === trace.beside?.trace && execution === trace.beside.execution,
    );
    redraw(this.#head, [trace.n, trace.execution, about.partial, this.app.look.tab !== null, names, beside], () => [
      h("p", { class: "chip-text" }, t("Imported")),
      about.partial && h("p", { class: "chip-text partial" }, t("Partial")),
      h("h2", null, trace.name),
      about.executions.length > 1 && this.#executions(trace, about.executions),
      candidates.length > 0 && this.#compare(trace, candidates, names, beside),
      h("span", { class: "space" }),
      h("button", { type: "button", key: "back", onclick: () => void showTrace(this.app, null) }, t("Back to the lab")),
      h(
        "button",
        {
          type: "button",
          key: "details",
          "aria-expanded": String(this.app.look.tab !== null),
          "aria-keyshortcuts": singleKey("d"),
          onclick: () => this.app.look.togglePanel(),
        },
        t("Details"),
      ),
    ]);
    const hosts = execution.hosts.filter(([, events]) => events > 0);
    redraw(this.#about, [trace.n, trace.execution, about, trace.wording, language()], () => [
      checks(this.app, trace),
      h("p", null, t("Another program recorded this trace, so you cannot play or change it.")),
      h(
        "p",
        null,
        t("{n} {n|event|events}", { n: execution.events }),
        ", ",
        t("{n} {n|host|hosts}", { n: hosts.length }),
        execution.left_out > 0 && `; ${t("{n} could not be used", { n: execution.left_out })}`,
        ".",
      ),
      about.findings.length > 0 &&
        h(
          "details",
          { open: errors > 0 },
          h(
            "summary",
            null,
            errors > 0
              ? t("{n} {n|error|errors} in this file", { n: errors })
              : t("{n} {n|note|notes} on this file", { n: about.findings.length }),
          ),
          findings(about.findings),
          about.unlisted > 0 && h("p", null, t("{n} more {n|is|are} not listed.", { n: about.unlisted })),
        ),
      fragment(
        table(
          [t("Host"), t("Events")],
          hosts.map(([name, events]) => [name, count(events)]),
        ),
      ),
    ]);
  }

  #executions(trace: OpenTrace, executions: TraceText["executions"]) {
    const select = h(
      "select",
      { key: "execution", onchange: () => show(this.app, trace, Number(select.value), trace.beside ?? null) },
      executions.map(({ events }, n) =>
        h("option", { value: String(n), selected: n === trace.execution }, `${executionName(trace, n)} (${count(events)})`),
      ),
    );
    return h("label", { class: "field" }, trace.beside ? t("Execution A") : t("Execution"), select);
  }

  #compare(trace: OpenTrace, candidates: NonNullable<OpenTrace["beside"]>[], names: string[], beside: number) {
    const select = h(
      "select",
      { key: "compare", onchange: () => show(this.app, trace, trace.execution, candidates[Number(select.value)] ?? null) },
      h("option", { value: "-1", selected: beside < 0 }, t("nothing")),
      names.map((name, n) => h("option", { value: String(n), selected: n === beside }, name)),
    );
    return h("label", { class: "field" }, trace.beside ? t("Execution B") : t("Compare with"), select);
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
      "{same} {same|event is|events are} in both, {a} only in A, {b} only in B. Shared events with different causes: {n}.",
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

class ForeignEvents extends TabPart {
  #sides = h("div", { hidden: true });
  #search = h("input", { type: "search", oninput: () => this.#seek() });
  #status = h("p", { class: "muted", role: "status" });
  #list = h("ol", { class: "events" });
  #sought = "";
  /** The matches so far, or null to list all events. */
  #found: number[] | null = null;
  /** The next event to search. */
  #next = 0;
  /** The first row of the window; null follows the selection. */
  #from: number | null = null;
  #of = "";

  setUp() {
    this.append(this.#sides, h("label", { class: "field" }, t("Filter"), this.#search), this.#status, this.#list);
    this.keep(["look"], () => this.#draw());
  }

  /** Draws the choice of which execution's events to list. */
  #drawSides(trace: OpenTrace) {
    const { beside, side } = trace;
    this.#sides.hidden = !beside;
    redraw(this.#sides, [trace.n, trace.execution, beside && [beside.trace.n, beside.execution], side], () => {
      if (!beside) return [];
      const names = [executionName(trace), executionName(beside.trace, beside.execution, trace)];
      const select = h(
        "select",
        {
          key: "side",
          onchange: () => {
            trace.side = Number(select.value);
            selectEvent(this.app, null);
          },
        },
        names.map((name, n) => h("option", { value: String(n), selected: n === (side ?? 0) }, `${"AB"[n]}: ${name}`)),
      );
      return [h("label", { class: "field" }, t("Execution"), select)];
    });
  }

  #seek() {
    this.#sought = this.#search.value.trim();
    this.#of = "";
    this.#draw();
  }

  #draw() {
    const { trace } = this.app.runs;
    if (!trace) return;
    this.#drawSides(trace);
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
    if (searching)
      setText(this.#status, t("Reading events: {read} of {all}.", { read: count(this.#next), all: count(execution.events) }));
    else if (length === 0) setText(this.#status, t("No event matches {sought}.", { sought: this.#sought }));
    else setText(this.#status, this.#found ? t("{n} of {all} {all|event|events}", { n: length, all: execution.events }) : "");
    if (searching) requestFrame(() => this.isConnected && this.#draw());
  }

  #row(row: TraceEventRow, selected: boolean) {
    return h(
      "li",
      { "aria-current": selected ? "true" : null },
      h(
        "button",
        { type: "button", key: String(row.n), onclick: () => selectEvent(this.app, row.n) },
        h(
          "span",
          { class: "muted" },
          row.since_us !== null && `${exactTime(row.since_us)} `,
          h("bdi", null, row.host),
          row.since_us === null && ` ${row.host_n}`,
        ),
        " ",
        h("bdi", null, row.text),
      ),
    );
  }

  #more(key: string, label: string, from: number) {
    const go = () => {
      this.#from = from;
      this.#draw();
    };
    return h("li", { class: "more" }, h("button", { type: "button", key, onclick: go }, label));
  }
}
customElements.define("netsplit-foreign-events", ForeignEvents);

class ForeignInspect extends TabPart {
  #body = h("div");

  setUp() {
    this.append(this.#body);
    this.keep(["look"], () => this.#draw());
  }

  #draw() {
    const { trace } = this.app.runs;
    if (!trace) return;
    const { file, execution } = selectedOf(trace);
    const row = trace.event === null ? undefined : file.events(execution, trace.event, trace.event + 1)[0];
    redraw(this.#body, [trace.n, execution, trace.beside && [trace.side, trace.beside.trace.n], row?.n ?? null], () =>
      row ? [fragment(this.#event(trace, row))] : [h("p", { class: "muted" }, t("Select an event to see its clock."))],
    );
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

class ForeignProperties extends TabPart {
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

class ForeignNone extends TabPart {
  setUp() {
    this.append(
      h(
        "p",
        { class: "muted" },
        t("An imported trace is read-only. There is no simulation to play, check or inject faults into."),
      ),
    );
  }
}
customElements.define("netsplit-foreign-none", ForeignNone);
