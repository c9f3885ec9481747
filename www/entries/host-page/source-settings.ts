/** The settings in a figure's `src`, as in `router/play?show=failover&ttl=60s`. */

/** The parameters that choose the run. */
const OF_RUN = ["show", "seed"];

/** Splits a `src` into the part that names the run, and words such as `ttl=60s`. A setting without a value is switched on. */
export function settingsIn(src: string) {
  const [, path, query] = /^(.*)\?([^#?]*)$/s.exec(src.trim()) ?? [];
  if (path === undefined) return { run: src.trim(), settings: [] };
  const parameters = [...new URLSearchParams(query)];
  const kept = new URLSearchParams(parameters.filter(([name]) => OF_RUN.includes(name))).toString();
  const settings = parameters.filter(([name]) => !OF_RUN.includes(name)).map(([name, value]) => `${name}=${value || "on"}`);
  return { run: kept ? `${path}?${kept}` : path, settings };
}
