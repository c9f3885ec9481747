/** The wasm's glue as a function, which `scripts/site/one-file.mjs` makes from `netsplit.js`. Each call returns a fresh copy. */
declare module "netsplit:glue" {
  /** `retire` turns every later call into this copy's instance into a no-op. */
  export default function createGlue(): typeof import("../../netsplit.js") & { retire(): void };
}
