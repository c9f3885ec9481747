/** The forms of the Faults tab: slow nodes, clocks, disks and pending events. Links are in `fault-links.ts`. */

import type { Parts } from "../../app/app.ts";
import { h, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { duration, list } from "../../base/words.ts";
import type { Action, NodeRow } from "../../netsplit.js";
import { button, checkRange, fields, type Group, nodeChoice, number, PPM, passing, row } from "./fault-fields.ts";
import { links } from "./fault-links.ts";

type App = Parts<"run" | "caption" | "actions">;

type DiskAct = Extract<Action, { disk: unknown }>["disk"]["act"];

/** Maximum length of a changing option list. */
const OFFERED = 60;
/** The default fsync latency, typical of a quiet data center. */
const FSYNC_US = [500, 1000] as const;

function slowNodes(app: App): Group {
  const node = nodeChoice(app, { label: t("Node") });
  const service = number(t("Time per message (ms)"), 20, { min: 0 });
  const queue = number(t("Queue limit (messages)"), 10, { min: 1 });
  const slow = (ms: number): Action[] =>
    node.ids.map((id) => ({ slow: { node: id, service_us: Math.round(ms * 1000), queue: queue.value } }));
  return {
    content: [
      node.label,
      fields(service, queue),
      row(
        button(app, "slow", t("Slow down"), () => slow(service.value)),
        button(app, "slow", t("Restore speed"), () => slow(0)),
      ),
    ],
  };
}

function clockErrors(app: App): Group {
  const node = nodeChoice(app, { label: t("Node") });
  const now = h("p", { class: "muted" });
  const jump = number(t("Wall clock jump (ms)"), 400, { min: -1e9 });
  const rate = number(t("Clock drift (ppm)"), 1000, { min: -999_999 });
  jump.label.hidden = !app.run.limits.offers("clock-jump");
  rate.label.hidden = !app.run.limits.offers("clock-rate");
  const act: (id: number, act: { jump: number } | { rate: number }) => Action = (id, act) => ({
    clock: { node: id, act },
  });
  const draw = () => setText(now, clocksInWords(node.rows));
  node.control.addEventListener("change", draw);
  const apart = () => {
    const { ids } = node;
    const most = jump.value * 1000;
    return ids.map((id, n) => act(id, { jump: ids.length < 2 ? most : Math.round(-most + (2 * most * n) / (ids.length - 1)) }));
  };
  const right = () => {
    const wrong = node.rows.filter(({ wall_skew_us, rate_ppm }) => wall_skew_us !== 0 || rate_ppm !== 0);
    const acts = wrong.flatMap(({ id, wall_skew_us, rate_ppm }) => [
      ...(wall_skew_us === 0 ? [] : [act(id, { jump: -Math.round(wall_skew_us) })]),
      ...(rate_ppm === 0 ? [] : [act(id, { rate: 0 })]),
    ]);
    return acts.length ? acts : t("These clocks are already accurate.");
  };
  return {
    content: [
      h(
        "p",
        { class: "muted" },
        t(
          "A jump moves only the wall clock. Timers and correctly built leases use the monotonic clock, so only drift affects them.",
        ),
      ),
      node.label,
      now,
      fields(jump, rate),
      row(
        button(app, "clock-jump", t("Jump"), () => node.ids.map((id) => act(id, { jump: Math.round(jump.value * 1000) }))),
        button(app, "clock-jump", t("Skew clocks"), apart),
        button(app, "clock-rate", t("Set drift"), () => node.ids.map((id) => act(id, { rate: rate.value }))),
        button(app, "clock-jump", t("Reset clocks"), right),
      ),
    ],
    draw,
  };
}

function clocksInWords(rows: NodeRow[]) {
  const wrong = rows.filter(({ wall_skew_us, rate_ppm }) => wall_skew_us !== 0 || rate_ppm !== 0);
  if (wrong.length === 0) return t("The clocks are accurate.");
  return wrong
    .map(({ name, wall_skew_us, rate_ppm }) => {
      const ahead = duration(Math.abs(wall_skew_us));
      const skew =
        wall_skew_us === 0 ? [] : [wall_skew_us > 0 ? t("{time} ahead", { time: ahead }) : t("{time} behind", { time: ahead })];
      const drift =
        rate_ppm === 0 ? [] : [rate_ppm > 0 ? t("{n} ppm too fast", { n: rate_ppm }) : t("{n} ppm too slow", { n: -rate_ppm })];
      return `${name}: ${list([...skew, ...drift])}.`;
    })
    .join(" ");
}

function disks(app: App): Group {
  const node = nodeChoice(app, { label: t("Node"), each: "server" });
  const now = h("p", { class: "muted" });
  const fsyncMin = number(t("Min write time (ms)"), 1, { step: 0.1 });
  const fsyncMax = number(t("Max write time (ms)"), 20, { step: 0.1 });
  const lose = number(t("Unsynced writes lost in a crash (%)"), 100, { max: 100 });
  const torn = number(t("Torn record after a crash (%)"), 0, { max: 100 });
  const place = number(t("Record (0 is the newest)"), 0);
  const each: (...acts: DiskAct[]) => Action[] = (...acts) =>
    node.ids.flatMap((id) => acts.map((act) => ({ disk: { node: id, act } })));
  const fsync = (): [number, number] => {
    checkRange(fsyncMin, fsyncMax);
    return [Math.round(fsyncMin.value * 1000), Math.round(fsyncMax.value * 1000)];
  };
  const healthy = () => {
    const disk = app.lab?.plan()?.disk;
    return each(
      { fsync: [disk?.fsync_us_min ?? FSYNC_US[0], disk?.fsync_us_max ?? FSYNC_US[1]] },
      { "lose-unsynced": disk?.lose_unsynced_ppm ?? 100 * PPM },
      { "torn-tail": disk?.torn_tail_ppm ?? 0 },
      { full: false },
    );
  };
  const draw = () => {
    const rows = node.rows.map(({ disk }) => disk);
    const sum = (of: (disk: NodeRow["disk"]) => number) => rows.reduce((sum, disk) => sum + of(disk), 0);
    setText(
      now,
      t("Records: {intact} intact, {damaged} damaged, {unsynced} not yet on disk.", {
        intact: sum((disk) => disk.intact),
        damaged: sum((disk) => disk.damaged),
        unsynced: sum((disk) => disk.unsynced),
      }),
    );
  };
  node.control.addEventListener("change", draw);
  return {
    content: [
      node.label,
      now,
      fields(fsyncMin, fsyncMax),
      row(button(app, "disk", t("Set write time"), () => each({ fsync: fsync() }))),
      fields(lose, torn),
      row(
        button(app, "disk", t("Set loss rate"), () => each({ "lose-unsynced": Math.round(lose.value * PPM) })),
        button(app, "disk", t("Set torn record rate"), () => each({ "torn-tail": Math.round(torn.value * PPM) })),
      ),
      fields(place),
      row(
        button(app, "disk", t("Corrupt the record"), () => each({ corrupt: place.value })),
        button(app, "disk", t("Misdirect the next write there"), () => each({ misdirect: place.value })),
      ),
      row(
        button(app, "disk", t("Fill the disk"), () => each({ full: true })),
        button(app, "disk", t("Free up space"), () => each({ full: false })),
        button(app, "disk", t("Reset disks"), healthy),
      ),
    ],
    draw,
  };
}

/** Lets the user trigger pending events out of order. */
function order(app: App): Group {
  const choice = passing(t("Event to trigger"), OFFERED);
  const draw = () =>
    choice.offer(
      (app.lab?.enabled() ?? [])
        .filter(({ item }) => app.run.limits.allows({ choose: item }))
        .map(({ item, text }) => ({ id: item, text })),
    );
  const next = () =>
    choice.control.value === "" ? t("Nothing more will happen in this run.") : { choose: choice.control.value };
  return { content: [choice.label, row(button(app, "choose", t("Trigger now"), next))], draw };
}

export const groups = { links, slowNodes, clockErrors, disks, order };
