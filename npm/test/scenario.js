// The scenario file that the flags of `netsplit-page test` describe.

/** @typedef {import("./flags.js").Flags} Flags */

/** The requests per second in the playground. */
export const USUAL_RATE = 15;
const USUAL_LATENCY_MS = 25;
/** Maelstrom's services reply at once, so a node may call them many times for one request. */
const SERVICE_LATENCY_MS = 2;

/** @param {number} ms */
const time = (ms) => `${Math.round(ms * 1000)} us`;

/** @param {Record<string, unknown>} table whose values are JSON, which TOML also reads */
const lines = (table) =>
  Object.entries(table).flatMap(([key, value]) => (value === undefined ? [] : [`${key} = ${JSON.stringify(value)}`]));

/**
 * @param {import("../netsplit.js").Plan} plan that of the file's playground
 * @param {number} servers without the services
 * @param {Flags} flags
 */
export function scenarioOf(plan, servers, flags) {
  const design = JSON.parse(plan.design ?? "{}");
  const clients = clientsOf(flags, servers) ?? plan.cluster.clients;
  const rate = flags.number("rate", 0.01, 1_000) ?? USUAL_RATE;
  const everyMs = (clients * 1000) / rate;
  const { generator } = plan.workload;
  const requests = generator && {
    from: "300 ms",
    // The traffic lasts as long as the test.
    until: "240 h",
    every: `${time(everyMs / 2)} to ${time(everyMs * 1.5)}`,
    keys: generator.keys,
  };
  const distribution = flags.text("latency-dist");
  const topology = flags.text("topology");
  return [
    'system = "own"',
    "[plan]",
    `cluster = { servers = ${servers + (design.services?.length ?? 0)}, clients = ${clients} }`,
    'end = "1 s"',
    "[plan.settings]",
    ...lines(Object.fromEntries(plan.settings.map(({ name, value }) => [name, value]))),
    ...networkOf(flags, rate, design.services ? SERVICE_LATENCY_MS : USUAL_LATENCY_MS),
    ...(requests
      ? ["[plan.generator]", ...lines(requests), "[plan.generator.mix]", ...lines(Object.fromEntries(generator.mix))]
      : []),
    "[plan.design]",
    ...lines({
      ...design,
      topology: topology === "tree" ? "tree2" : topology,
      delays: distribution === "exponential" ? distribution : undefined,
      availability: flags.text("availability") === "total" ? 1 : flags.number("availability", 0, 1),
      consistency_models: flags.list("consistency-models")?.join(","),
      key_count: flags.count("key-count", 1e6),
      max_txn_length: flags.count("max-txn-length", 1e6),
      max_writes_per_key: flags.count("max-writes-per-key", 1e6),
    }),
  ].join("\n");
}

/** @param {Flags} flags @param {number} servers */
function clientsOf(flags, servers) {
  const text = flags.text("concurrency");
  if (text === undefined) return undefined;
  const [, number, perServer] = /^([1-9]\d?)(n?)$/.exec(text) ?? [];
  if (!number) throw new Error(`--concurrency takes a number such as 10, or 2n, not "${text}".`);
  return Number(number) * (perServer ? servers : 1);
}

/**
 * These clients do not wait for each other. So at a high rate the default network is faster, or a correct loop around a service's `cas`
 * could never keep up.
 * @param {Flags} flags
 * @param {number} rate
 * @param {number} usualMs the delay at the usual rate
 */
function networkOf(flags, rate, usualMs) {
  const share = Math.min(1, USUAL_RATE / rate) ** 2;
  const meanMs = flags.number("latency", 0, 60_000) ?? usualMs * share;
  const distribution = flags.text("latency-dist") ?? (flags.has("latency") ? "constant" : null);
  const disk = ["[plan.disk]", ...lines({ fsync: time(Math.min(10, meanMs)) })];
  if (distribution === null)
    return ["[plan.network]", ...lines({ delay: `${time(meanMs * 0.8)} to ${time(meanMs * 1.2)}` }), ...disk];
  if (!["constant", "uniform", "exponential"].includes(distribution))
    throw new Error(`--latency-dist takes constant, uniform or exponential, not "${distribution}".`);
  const isConstant = distribution === "constant" || meanMs === 0;
  const network = isConstant ? { delay: time(meanMs) } : { delay: time(0), reorder: "100 %", reorder_by: time(2 * meanMs) };
  return ["[plan.network]", ...lines(network), ...disk];
}
