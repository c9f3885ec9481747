/** User preferences: theme, motion, shortcuts, language. Stored in the browser if storage is available. */

type Values = {
  theme: "system" | "light" | "dark";
  motion: "system" | "full" | "reduced";
  shortcuts: boolean;
  stopAtViolation: boolean;
  /** Whether a playground slows down at key events. */
  pacing: boolean;
  /** Presentation mode. Never stored. */
  present: boolean;
  /** The chosen language code, or empty. */
  lang: string;
  /** Earlier versions offered this choice. It lasts until the reader resets it. */
  layout: "ring" | "row" | "two-sites";
};

const PLACE = "netsplit.display";
const DEFAULTS: Values = {
  theme: "system",
  motion: "system",
  shortcuts: true,
  stopAtViolation: true,
  pacing: true,
  present: false,
  lang: "",
  layout: "ring",
};

/** The zoom of presentation mode by the window's least size, largest first. At 5/3, the smallest text has 20 px. */
const PRESENTED = [
  { zoom: 5 / 2, width: 1800, height: 900 },
  { zoom: 2, width: 1500, height: 800 },
  { zoom: 5 / 3, width: 1000, height: 560 },
  { zoom: 4 / 3, width: 768, height: 500 },
];

let singleKeys = true;

/** A button's shortcut key, or false while single-key shortcuts are off. */
export const singleKey = (key: string) => singleKeys && key;

/** The settings. Notifies listeners when their effective values change. */
export class Settings extends EventTarget {
  readonly values: Values;
  constructor() {
    super();
    this.values = { ...DEFAULTS, ...stored() };
    for (const query of [...Object.values(this.#queries), ...this.#sizes])
      query.addEventListener("change", () => this.#changed());
    this.#followDensity();
    this.#apply();
  }

  /** Zooming, or a move to another screen, can change the pixel density and leave every size as it is. */
  #followDensity() {
    const changed = () => {
      this.#followDensity();
      this.#changed();
    };
    matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener("change", changed, { once: true });
  }

  #sizes = PRESENTED.map(({ width, height }) => matchMedia(`(width >= ${width}px) and (height >= ${height}px)`));
  #queries = {
    dark: matchMedia("(prefers-color-scheme: dark)"),
    reduced: matchMedia("(prefers-reduced-motion: reduce)"),
    // Keep in sync with embed.css.
    slide: matchMedia("screen and (width >= 1000px) and (height >= 560px)"),
    forced: matchMedia("(forced-colors: active)"),
  };

  /** The effective theme for drawing. */
  get theme(): "light" | "dark" | "forced" {
    if (this.#queries.forced.matches) return "forced";
    if (this.values.theme !== "system") return this.values.theme;
    return this.#queries.dark.matches ? "dark" : "light";
  }

  get reducedMotion() {
    return this.values.motion === "reduced" || (this.values.motion === "system" && this.#queries.reduced.matches);
  }

  /** The scale factor for pictures. */
  get zoom() {
    if (this.values.present) return PRESENTED[this.#sizes.findIndex(({ matches }) => matches)]?.zoom ?? 1;
    const isSlide = "embed" in document.documentElement.dataset && this.#queries.slide.matches;
    return isSlide && !document.getElementById("workbench") ? 4 / 3 : 1;
  }

  set<K extends keyof Values>(name: K, value: Values[K]) {
    this.values[name] = value;
    try {
      localStorage.setItem(PLACE, JSON.stringify({ ...stored(), [name]: value }));
    } catch {
      // Without storage, the setting lasts for this visit.
    }
    this.#changed();
  }

  /** For this visit only. */
  override<K extends keyof Values>(name: K, value: Values[K]) {
    this.values[name] = value;
    this.#changed();
  }

  #changed() {
    this.#apply();
    this.dispatchEvent(new Event("change"));
  }

  #apply() {
    singleKeys = this.values.shortcuts;
    const root = document.documentElement;
    root.dataset.theme = this.values.theme;
    root.toggleAttribute("data-present", this.values.present);
    root.style.setProperty("--zoom", String(this.zoom));
  }
}

export function stored(): Partial<Values> {
  try {
    const found = JSON.parse(localStorage.getItem(PLACE) ?? "{}");
    const known = Object.entries(found).filter(([name, value]) => typeof value === typeof Reflect.get(DEFAULTS, name));
    return Object.fromEntries(known);
  } catch {
    return {};
  }
}

/** Whether the reader has asked the browser to save data. */
export const savesData = () => Boolean(Reflect.get(navigator, "connection")?.saveData);
