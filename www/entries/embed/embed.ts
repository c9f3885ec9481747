/**
 * An embed for other sites: a poster with a Play button, then a compact lab. Only the poster loads before Play. Out of view,
 * the embed pauses and does not start. A shared run has no poster, so the lab loads at once and shows it, paused.
 * A figure is an embed of the picture alone, which starts by itself.
 */

import { isLink } from "../../app/address/address.ts";
import { readOptions, type Theme } from "../../app/address/embed-options.ts";
import type { App } from "../../app/app.ts";
import { followWorker, keepOffline } from "../../app/wasm/offline.ts";
import { isOutdated, reload } from "../../app/wasm/version.ts";
import { STALL_MS } from "../../base/download/attempt.ts";
import type { Download } from "../../base/download/download.ts";
import { IS_ONE_FILE, loadStyles } from "../../base/download/files.ts";
import { preloadFirstModule } from "../../base/download/modules.ts";
import { withoutPunctuation } from "../../base/link-punctuation.ts";
import { savesData } from "../../base/preferences.ts";
import { leftOut } from "../../ui/download-bar.ts";
import type { Figure } from "./figure.ts";
import { drawPoster } from "./poster.ts";
import { followSlides } from "./slides.ts";

export class Embed {
  readonly poster;
  options = readOptions(location.search, withoutPunctuation(location.hash));
  /** Null unless the embed is a figure. */
  readonly figure: Figure | null;
  /** Null until loaded. */
  app: App | null = null;
  #loading: Promise<App> | null = null;
  /** The wasm's download. Null until the lab's modules have loaded. */
  #download: Download | null = null;
  #failed = nextFailure();
  /** The source of a request to play that came before the lab had loaded. */
  #playsNext: "reader" | "host" | null = null;
  #isLoaded: (app: App) => void = () => {};
  /** Resolves when the lab has loaded. */
  loaded: Promise<App> = new Promise((loaded) => (this.#isLoaded = loaded));
  /** Opens the first run in place of the address's, while the poster still covers the lab. */
  #openFirst: ((app: App) => Promise<unknown>) | null = null;
  #inView = false;
  #outdated = false;
  /** The theme that the host page has set. */
  #theme: Theme | null = null;
  /** Resolves once the embed's visibility is known. */
  #looked: Promise<void>;

  /** @param Kind the class `Figure`, if the embed is one */
  constructor(Kind: typeof Figure | null) {
    const { theme } = this.options;
    if (theme) document.documentElement.dataset.theme = theme;
    this.figure = Kind && new Kind(this);
    if (this.figure && this.options.picture !== null) this.options.picture = this.figure.options.poster;
    this.poster = drawPoster(this.options, { play: () => void this.play(), retry: () => void this.#retry() });
    this.#looked = new Promise((looked) => {
      const look = (entries: IntersectionObserverEntry[]) => {
        this.#look(entries.at(-1) as IntersectionObserverEntry);
        looked();
      };
      new IntersectionObserver(look, { threshold: this.figure?.thresholds ?? 0 }).observe(document.documentElement);
    });
  }

  #look(entry: IntersectionObserverEntry) {
    this.#inView = entry.isIntersecting;
    if (this.figure) return this.figure.look(entry);
    if (!this.#inView && this.app?.run.playing) this.app.time.pause();
    if (this.#inView ? this.options.picture === null : this.loadsForPrint) void this.load().catch(() => {});
  }

  /** Printing cannot wait for a download, so an embed without a poster also loads out of view. A hidden one has no width. */
  get loadsForPrint() {
    return this.options.picture === null && innerWidth > 0 && !savesData();
  }

  /** Whether the embed is in view. It plays only then. */
  async visible() {
    if (document.hidden) return false;
    await this.#looked;
    return this.#inView;
  }

  /** Loads the lab, paused, behind the poster. Rejects if a download fails, and then the next call tries again. */
  load(): Promise<App> {
    if (this.#download?.hasFailed) this.#download.retry();
    this.#loading ??= this.#load().catch(async (error) => {
      this.#loading = null;
      // Publishing a new version removes the old version's modules.
      this.#outdated = await isOutdated();
      if (this.#outdated) this.poster.offerNewVersion();
      else this.poster.show({ percent: 0, problem: "network" });
      throw error;
    });
    return Promise.race([this.#loading, this.#failed.promise]);
  }

  /** Lets `open` supply the first run, whenever the lab loads. Returns false if it is too late for that. */
  openFirst(open: (app: App) => Promise<unknown>) {
    if (this.#loading) return false;
    this.#openFirst = open;
    return true;
  }

  /** Loads the lab if need be, and lets `open` replace its run. A lab that loads for this can read lesson files. */
  async loadWith<T>(open: (app: App) => Promise<T>): Promise<T> {
    let opened: Promise<T> | undefined;
    this.openFirst((app) => (opened = open(app)));
    const app = await this.load();
    if (opened) return opened;
    const { toOpening } = await import("./lab.ts");
    const before = app.run.n;
    const result = await Promise.race([open(app), this.#failed.promise]);
    if (app.run.n !== before) await toOpening(app, this.options);
    return result;
  }

  async #load() {
    this.poster.show(null);
    // A shared run has no poster to look at meanwhile.
    if (isLink(location.hash) && !this.figure && !this.#openFirst && !IS_ONE_FILE) void preloadFirstModule();
    // Modules report no progress, so only their total time can tell of a stall.
    const stall = setTimeout(() => this.poster.show({ percent: 0, problem: "stalled" }), STALL_MS);
    let app: App;
    try {
      const { openLab } = await import("./lab.ts");
      app = await openLab(this.options, this.figure, this.#openFirst, (download) => {
        clearTimeout(stall);
        this.#follow(download);
      });
    } finally {
      clearTimeout(stall);
    }
    this.app = app;
    if (this.#theme) app.settings.override("theme", this.#theme);
    await this.figure?.begin(app);
    this.poster.leave(app.run.failure !== null);
    // A retry may still succeed behind the poster.
    if (app.run.failure) {
      const stop = app.on(["open"], () => {
        if (!app.lab) return;
        stop();
        this.poster.leave(false);
      });
    }
    this.#isLoaded(this.app);
    return this.app;
  }

  setTheme(theme: Theme) {
    this.#theme = document.documentElement.dataset.theme = theme;
    this.poster.setTheme(theme);
    this.app?.settings.override("theme", theme);
  }

  #follow(download: Download) {
    this.#download = download;
    this.poster.show(null);
    download.addEventListener("change", () => {
      this.poster.show(download.progress);
      if (download.progress?.problem === "left-out") this.figure?.onRefusal(leftOut());
      if (!download.hasFailed) return;
      this.#failed.reject(new Error("the download failed"));
      this.#failed = nextFailure();
    });
  }

  async play(by: "reader" | "host" = "reader") {
    this.#playsNext = by;
    await this.#start();
  }

  /** Tries again after a failure or a stall. */
  async #retry() {
    // A second import would wait for the stalled one.
    if (this.#loading && !this.#download) return location.reload();
    this.#download?.retry();
    await this.#start();
  }

  /** Loads the lab, and plays if that was asked for. */
  async #start() {
    if (this.#outdated) return reload();
    // The poster shows the error.
    const app = await this.load().catch(() => null);
    if (!app || !this.#playsNext) return;
    const byHost = this.#playsNext === "host";
    this.#playsNext = null;
    if (this.figure) return this.figure.play();
    // A walkthrough's first stop has yet to be read.
    if (app.walk.place && !byHost) return;
    const { allowsShowingSteps, isTask } = app.run.traits;
    // A challenge's clock must not run before its task has been read, and an exercise's code would cover its task.
    if (app.lab && allowsShowingSteps && !(isTask && app.run.awaitsRun)) app.presenter.play(byHost);
  }
}

/** A promise that only rejects, and need not be awaited. */
function nextFailure() {
  let reject: (error: Error) => void = () => {};
  const promise = new Promise<never>((_, rejected) => (reject = rejected));
  promise.catch(() => {});
  return { promise, reject };
}

function start(Kind: typeof Figure | null) {
  const embed = new Embed(Kind);
  followWorker();
  void embed.loaded.then(keepOffline);
  followSlides(embed);
  return embed.options.parent ? import("./messages.ts").then(({ listen }) => listen(embed)) : null;
}

/** Other embeds do without a figure's code and styles. */
async function startFigure() {
  const [{ Figure }] = await Promise.all([import("./figure.ts"), loadStyles("styles/figure.css")]);
  return start(Figure);
}

/** Resolves once the embed handles the host page's messages. */
export const listening = new URLSearchParams(location.search).get("figure") === "1" ? startFigure() : start(null);

// A page key that the embed has no use for returns the keyboard to the surrounding page.
addEventListener("keydown", (event) => {
  if (!/^Page(Up|Down)$/.test(event.key) || (event.target as Element).closest("dialog, [popover], select, netsplit-panel"))
    return;
  // The lab's own listener comes later.
  setTimeout(() => event.defaultPrevented || parent.focus());
});
