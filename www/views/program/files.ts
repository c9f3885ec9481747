/**
 * The reader's program file, and the consent to run it. The lab gets a file only through `run`, or as a rebuild of a served file that
 * has passed `run`. So a run that names any other file waits, wherever it came from.
 */

import type { Parts } from "../../app/app.ts";
import type { LoadedFile } from "../../app/engine/compiled/file.ts";
import { checkSize, compileFile, Refused } from "../../app/engine/compiled/loader.ts";
import type { Choice } from "../../app/engine/go/facts.ts";
import { fetchFile } from "../../base/download/files.ts";
import { moduleOf } from "../../base/download/modules.ts";
import { t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import { refusal } from "../../base/words.ts";
import { loadGo } from "./go-host.ts";
import { replay, wake } from "./runner.ts";

export type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "look" | "address" | "runs" | "navigation">;

const ALL = new WeakMap<object, ProgramFiles>();

export class ProgramFiles {
  /** The latest file that passed the loader. */
  chosen: LoadedFile | null = null;
  /** Whether that file comes from `netsplit-page serve`. */
  isServed = false;
  /** The name of the file that is being read. */
  loading: string | null = null;
  /** Why the last file or *Run* was refused. */
  refusal: string | null = null;
  /** The reader's answers for a Go node. */
  #choice: Choice | null = null;
  /** Whether the reader has pressed *Run* for the chosen file, or for an earlier build of a served one. */
  #isAllowed = false;
  /** The name under which runs have that file. A link may have another name for it. */
  #allowedAs = "";
  /** The run whose own file the chosen one is to replace. */
  #replacesIn: number | null = null;
  #fuel: WebAssembly.Module | null = null;
  /** Counts the files, so that a slow one cannot replace a later one. */
  #loads = 0;
  /** The reading of the reader's latest file, which a served one must not overtake. */
  #offered: Promise<LoadedFile | null> | null = null;

  private constructor(private readonly app: App) {}

  static of(app: App) {
    const files = ALL.get(app) ?? new ProgramFiles(app);
    ALL.set(app, files);
    return files;
  }

  /** The name of the open run's file. It is empty in the playground that has none yet, and null in a run without a file. */
  get planned() {
    const { lab, run, runs } = this.app;
    return lab && !runs.trace ? (run.program?.file ?? null) : null;
  }

  /** What the reader has to choose before *Run*, which only a Go node in a new playground needs. The file's texts suggest the answers. */
  get choice() {
    const facts = this.chosen?.go;
    if (!facts || facts.described || this.planned !== "") return null;
    this.#choice ??= { workload: facts.workload ?? "", services: facts.services, servers: 5 };
    return this.#choice;
  }

  /** Whether the run waits for a file, or a file for *Run*. */
  get needsReader() {
    return this.planned !== null && (this.app.run.awaitsRun || this.#replacesIn === this.app.run.n);
  }

  /**
   * Takes a file from the reader, and opens the playground unless the open run can use it.
   * @param close closes the caller's dialog once the file is accepted
   * @returns the refusal, if any
   */
  async open(file: File, close = () => {}): Promise<string | null> {
    if (!(await this.offer(file.name, file))) return this.refusal;
    close();
    const { run } = this.app;
    if (this.planned === null || (!run.awaitsRun && this.planned !== file.name)) await this.openPlayground();
    else this.#replacesIn = run.n;
    this.#changed();
    run.askForRun();
    return null;
  }

  /** Takes a file that then waits for *Run*. Returns false if it is refused. */
  async offer(name: string, content: Blob) {
    this.#offered = this.#load(name, content);
    const file = await this.#offered;
    if (!file) return false;
    this.chosen = file;
    this.isServed = false;
    this.#isAllowed = false;
    this.#choice = null;
    this.#changed();
    return true;
  }

  /** Takes a build of the served file, unless the reader has chosen another file. */
  async takeServed(name: string, content: Blob) {
    await this.#offered;
    if (this.chosen && !this.isServed) return;
    const file = await this.#load(name, content);
    // A trap ends the consent.
    this.#isAllowed &&= this.app.wasm.files.has(this.#allowedAs);
    const isRunning = this.#isAllowed && this.planned === this.#allowedAs;
    if (!file) return void (isRunning && this.refusal && this.app.address.report([{ name: "", value: this.refusal }]));
    this.chosen = file;
    this.isServed = true;
    this.#changed();
    if (isRunning) await this.run();
    else if (this.#isAllowed) this.app.wasm.allowFile(this.#allowedAs, file);
  }

  /** Runs the chosen file in the open run. Only the reader's *Run* may call this for a file that is not allowed yet. */
  async run() {
    const { app, chosen, planned } = this;
    if (!chosen || planned === null) return;
    if (this.choice?.workload === "") {
      this.refusal = t("Choose the workload that {file} answers.", { file: chosen.name });
      return this.#changed();
    }
    if (chosen.go) chosen.choice = this.choice;
    const name = planned || chosen.name;
    const plan = app.run.need().planWithFile(name, chosen);
    this.refusal = plan.ok ? null : t("{file} cannot run here: {why}", { file: chosen.name, why: refusal(plan.error) });
    this.#replacesIn = plan.ok ? null : app.run.n;
    this.#changed();
    if (!plan.ok) return;
    this.#isAllowed = true;
    this.#allowedAs = name;
    app.wasm.allowFile(name, chosen);
    await tracked(app.run.awaitsRun ? wake(app, plan.value) : replay(app, plan.value, name));
  }

  /** Spares the reader a second *Run* when a figure starts over. */
  async runIfAllowed() {
    if (this.#isAllowed) await this.run();
  }

  /** Leaves the open run with the file that it has. */
  cancel() {
    this.#replacesIn = null;
    this.refusal = null;
    this.#changed();
  }

  async openPlayground() {
    const { wasm, runs } = this.app;
    const scenario = document.documentElement.dataset.programs ?? "";
    const module = await moduleOf(`#${scenario}`);
    if (!(await wasm.loadFor(module))) return;
    if (await runs.open({ scenario }, { play: false, instance: wasm.instanceFor(module) })) this.app.run.hasNoAddress = true;
    this.cancel();
  }

  /** Resolves to null after a refusal, or if a later file has overtaken this one. */
  async #load(name: string, content: Blob) {
    const load = ++this.#loads;
    this.loading = name;
    this.refusal = null;
    this.#changed();
    const result = await tracked(this.#compile(name, content)).catch((error) =>
      error instanceof Refused ? error.message : t("{file} could not be loaded. Try again.", { file: name }),
    );
    if (load !== this.#loads) return null;
    this.loading = null;
    if (typeof result !== "string") return result;
    this.refusal = result;
    this.#changed();
    return null;
  }

  async #compile(name: string, content: Blob) {
    checkSize(name, content.size);
    this.#fuel ??= await WebAssembly.compile(await (await fetchFile("netsplit_fuel.wasm")).arrayBuffer());
    return compileFile(this.#fuel, name, new Uint8Array(await content.arrayBuffer()), loadGo);
  }

  #changed() {
    this.app.changed("code");
  }
}
