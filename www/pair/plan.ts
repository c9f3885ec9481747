/** Reads and changes the part of a plan that each run of a pair has for itself. */

import type { Which } from "../netsplit.js";

export type Setting = { name: string; value: number };
type Variant = { settings: Setting[]; mutants: string[] };
type Plan = Variant & { second?: Variant };

export function variantOf(plan: object, run: Which): Variant {
  const { second, ...first } = plan as Plan;
  const { settings = [], mutants = [] } = (run === "second" && second) || first;
  return { settings, mutants };
}

export function withVariant<P extends object>(plan: P, run: Which, changes: Partial<Variant>): P {
  const { second } = plan as Plan;
  if (run === "first") return { ...plan, ...changes };
  return second ? { ...plan, second: { ...second, ...changes } } : plan;
}

export function withSetting<P extends object>(plan: P, run: Which, setting: Setting): P {
  const others = variantOf(plan, run).settings.filter(({ name }) => name !== setting.name);
  return withVariant(plan, run, { settings: [...others, setting] });
}

/** The only run whose settings or broken rules differ between two plans of a pair. */
export function changedRun(before: object, after: object): Which | undefined {
  const signature = ({ settings, mutants }: Variant) =>
    [...settings, ...mutants]
      .map((each) => JSON.stringify(each))
      .sort()
      .join();
  const changed = (["first", "second"] as const).filter(
    (run) => signature(variantOf(before, run)) !== signature(variantOf(after, run)),
  );
  return changed.length === 1 ? changed[0] : undefined;
}
