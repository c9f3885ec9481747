/**
 * One Go program from its start to its crash. It turns the lab's inputs into Maelstrom's lines, and the program's lines into answers.
 * `src/systems/own/lab/driver/protocol.rs` has the same handshake for a real process.
 */

import type { Failure } from "../limits.ts";
import { Answer } from "./answer.ts";
import { SERVICES } from "./facts.ts";
import type { GoMachine } from "./machine.ts";
import { Exited, Process } from "./process.ts";
import { memberOf } from "./raw.ts";
import { Stalls } from "./stalls.ts";
import { explainExit } from "./traces.ts";

type Start = {
  id: string;
  ids: string[];
  seed: number;
  workload: string;
  topology: string[][];
  services: string[];
  disk: unknown[];
};
type Envelope = { src?: unknown; dest: string; body: { type?: unknown; msg_id?: unknown; in_reply_to?: unknown } };
export type Input = { now_us: number; wall_us: number; start?: Start; message?: Envelope; wake?: true; persisted?: boolean };

/** The address for shown fields and writes. */
const LAB = "lab";
/** The sender of `init` and `topology`. The workload's clients begin with `c1`. */
const SETUP_CLIENT = "c0";
const SETUP_IDS = { init: 1, topology: 2 };
const SETUP_TIMEOUT_US = 10_000_000;
/** The lab allows 900 wakes in a second, and many programs poll each millisecond. */
const WAKE_GAP_US = 1_200;
const QUOTED_MAX = 200;

const isClient = (address: unknown): address is string => typeof address === "string" && /^c\d+$/.test(address);
const unreadable = (message: string): Failure => ({ kind: "answer", message });
const quoted = (text: string) => (text.length > QUOTED_MAX ? `${text.slice(0, QUOTED_MAX)}…` : text);

export class GoServer {
  readonly #process: Process;
  readonly #stalls = new Stalls();
  /** The request of the handshake that waits for its reply. */
  #awaited: keyof typeof SETUP_IDS | null = null;
  #askedUs = 0;
  /** Whether it has sent a message. Its setup may then depend on servers and services, so their messages are not held. */
  #hasSent = false;
  /** The messages that wait for the end of the handshake. */
  readonly #held: { message: Envelope; json: string }[] = [];
  #lastLineId = 0;
  /** The length of the lines that the program has been given since it last ran. */
  #newBytes = 0;
  #nowUs = 0;
  /** The time of the program's next timer. */
  #dueUs: number | null = null;
  #lastWakeUs = -WAKE_GAP_US;
  /** Whose fields are shown: the program's, or the places at which it is stuck. */
  #shows: "nothing" | "fields" | "stall" = "nothing";

  constructor(private readonly start: Start) {
    this.#process = new Process(start.seed);
  }

  /** @param json the text of `input` */
  step(machine: GoMachine, input: Input, json: string): Answer {
    const answer = new Answer();
    this.#nowUs = input.now_us;
    this.#process.beginStep(input.now_us, input.wall_us);
    this.#accept(input, json);
    answer.failure = input.start || input.wake || this.#newBytes > 0 ? this.#run(machine, answer, Boolean(input.start)) : null;
    // The handshake takes no time, so one reply can bring the next line.
    while (!answer.failure && this.#newBytes > 0) answer.failure = this.#run(machine, answer, false);
    answer.failure ??= this.#findStall(machine, answer) ?? this.#checkSetup();
    if (this.#dueUs !== null) answer.wakeUs = Math.max(this.#dueUs, this.#lastWakeUs + WAKE_GAP_US);
    return answer;
  }

  #accept({ start, message, wake, persisted }: Input, json: string) {
    if (start) {
      const disk = start.disk.length > 0 ? `,"disk":${memberOf(memberOf(json, "start") ?? "", "disk")}` : "";
      const config = "config" in start ? `,"config":${memberOf(memberOf(json, "start") ?? "", "config") ?? null}` : "";
      this.#ask("init", `"node_id":"${start.id}","node_ids":${JSON.stringify(start.ids)}${disk}${config}`);
    } else if (message) {
      this.#offer(message, memberOf(memberOf(json, "message") ?? "", "body") ?? "");
    } else if (wake) {
      this.#lastWakeUs = this.#nowUs;
    } else {
      this.#write(LAB, `{"type":"persisted","ok":${persisted}}`);
    }
  }

  #ask(type: keyof typeof SETUP_IDS, members: string) {
    this.#awaited = type;
    this.#askedUs = this.#nowUs;
    this.#stalls.onRequest(SETUP_CLIENT, SETUP_IDS[type], this.#nowUs);
    this.#write(SETUP_CLIENT, `{"type":"${type}","msg_id":${SETUP_IDS[type]},${members}}`);
  }

  /** Gives the program a message, or holds it until the program is set up. @param json the text of its body */
  #offer(message: Envelope, json: string) {
    const { src, body } = message;
    if (this.#awaited && (!this.#hasSent || isClient(src))) return void this.#held.push({ message, json });
    if (isClient(src)) this.#stalls.onRequest(src, body.msg_id, this.#nowUs);
    else if (body.in_reply_to) this.#stalls.onResult();
    this.#write(String(src), json);
  }

  #release() {
    for (const { message, json } of this.#held.splice(0)) this.#offer(message, json);
  }

  #write(src: string, body: string) {
    this.#newBytes += body.length;
    this.#process.addInput(`{"id":${++this.#lastLineId},"src":"${src}","dest":"${this.start.id}","body":${body}}`);
  }

  /** Runs the program until it waits, and takes its output. */
  #run(machine: GoMachine, answer: Answer, isFirst: boolean): Failure | null {
    const process = this.#process;
    const ending = machine.run(process, isFirst ? "start" : "resume", this.#newBytes);
    this.#newBytes = 0;
    if (ending) process.flush();
    const printed = process.printed.splice(0);
    for (const line of printed) answer.print(line);
    if (ending) return ending instanceof Exited ? explainExit(ending.code, printed) : ending;
    this.#dueUs = process.timeoutUs === null ? null : this.#nowUs + process.timeoutUs;
    for (const line of process.messages.splice(0)) {
      const failure = line.trim() === "" ? null : this.#read(line, answer);
      if (failure) return failure;
    }
    return null;
  }

  /** Handles a line on standard output. */
  #read(line: string, answer: Answer): Failure | null {
    const envelope = envelopeOf(line);
    const json = envelope && memberOf(line, "body");
    if (!json)
      return unreadable(`Standard output is for messages with a dest and a body, so print this with log.Printf: ${quoted(line)}`);
    const { src, dest, body } = envelope;
    if (isClient(dest)) this.#stalls.onReply(dest, body.in_reply_to);
    // A test's commands come from the same client as the handshake.
    if (dest === SETUP_CLIENT && (this.#awaited || body.type === "init_ok" || body.type === "topology_ok"))
      return this.#onSetupReply(envelope, json);
    if (dest === LAB) {
      answer.addForLab(json);
      if ("show" in body) this.#shows = "fields";
      return null;
    }
    if (SERVICES.includes(dest) && !this.start.services.includes(dest))
      return { kind: "destination", message: `Add the service ${dest} to the run.` };
    if (isClient(src)) this.#stalls.onReply(src, body.msg_id);
    else if (body.msg_id && !body.in_reply_to) this.#stalls.onCall();
    if (isClient(dest) && this.#shows === "stall") {
      answer.show = "{}";
      this.#shows = "nothing";
    }
    const label = memberOf(line, "label");
    const sender = typeof src === "string" && src !== this.start.id ? `"src":${JSON.stringify(src)},` : "";
    answer.send.push(`{${sender}"dest":${JSON.stringify(dest)},"body":${json}${label ? `,"label":${label}` : ""}}`);
    if (!this.#hasSent) {
      this.#hasSent = true;
      this.#release();
    }
    return null;
  }

  /** Repeated replies are ignored. */
  #onSetupReply({ body }: Envelope, json: string): Failure | null {
    const answers = (type: keyof typeof SETUP_IDS) => body.type === `${type}_ok` && body.in_reply_to === SETUP_IDS[type];
    const awaited = this.#awaited;
    if (!awaited || (awaited === "topology" && answers("init"))) return null;
    if (!answers(awaited))
      return unreadable(`It must reply to ${awaited} with ${awaited}_ok and in_reply_to, but sent ${quoted(json)}`);
    const { ids, workload, topology } = this.start;
    if (awaited === "init" && workload === "broadcast") {
      this.#ask("topology", `"topology":${JSON.stringify(Object.fromEntries(ids.map((id, n) => [id, topology[n]])))}`);
    } else {
      this.#awaited = null;
      this.#release();
    }
    return null;
  }

  #checkSetup(): Failure | null {
    if (!this.#awaited || this.#hasSent || this.#nowUs - this.#askedUs < SETUP_TIMEOUT_US) return null;
    const advice = this.#process.unfinishedMessage ? "End each message with a newline." : "Does it flush its output?";
    return unreadable(`It has not replied to ${this.#awaited} for 10 s. ${advice}`);
  }

  #findStall(machine: GoMachine, answer: Answer): Failure | null {
    if (!this.#stalls.isDue(this.#nowUs)) return null;
    const finding = this.#stalls.examine(machine.traces(), this.#dueUs !== null);
    if (typeof finding !== "string") return finding;
    if (!finding) return null;
    answer.print(
      `lab: A request has had no reply for seconds. If this is a deadlock, add a timeout or serve the channel. Goroutines wait at ${finding}.`,
    );
    if (this.#shows !== "fields") {
      answer.show = JSON.stringify({ "deadlock?": finding });
      this.#shows = "stall";
    }
    return null;
  }
}

function envelopeOf(line: string): Envelope | null {
  try {
    const envelope = JSON.parse(line);
    return typeof envelope.dest === "string" && envelope.body?.constructor !== Array && typeof envelope.body === "object"
      ? envelope
      : null;
  } catch {
    return null;
  }
}
