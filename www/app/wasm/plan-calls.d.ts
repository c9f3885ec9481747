/** Gives the Lab's plans their type. The package declares them as `object`, so that programs with types of their own still compile. */

import type { Action, Plan } from "../../netsplit.js";

declare module "../../netsplit.js" {
  interface Lab {
    plan(): Plan;
    firstPlan(): Plan | null;
    fixPlan(): Plan | null;
    planFor(servers: number, clients: number): Plan | null;
    planForCommand(action: Action): Plan | null;
    switchedPlan(index: number, option: number): Plan | null;
    switchedRun(index: number, option: number): { plan: Plan; event: number; at_us: number } | null;
  }
}
