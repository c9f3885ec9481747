/** Reads and changes the part of a plan that each run of a pair has for itself. */

import type { Plan, Setting, Which } from "../../netsplit.js";

type Variant = Pick<Plan, "settings" | "mutants">;

export function variantOf(plan: Plan, run: Which): Variant {
  const { second, ...first } = plan;
  const { settings = [], mutants = [] } = (run === "second" && second) || first;
  return { settings, mutants };
}

export function withVariant(plan: Plan, run: Which, changes: Partial<Variant>): Plan {
  const { second } = plan;
  if (run === "first") return { ...plan, ...changes };
  return second ? { ...plan, second: { ...second, ...changes } } : plan;
}

export function withSetting(plan: Plan, run: Which, setting: Setting): Plan {
  const others = variantOf(plan, run).settings.filter(({ name }) => name !== setting.name);
  return withVariant(plan, run, { settings: [...others, setting] });
}

/** The only run whose settings or broken rules differ between two plans of a pair. */
export function changedRun(before: Plan, after: Plan): Which | undefined {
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
