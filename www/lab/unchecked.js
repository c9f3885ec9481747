// @ts-check
import { t } from "./language.js";

/** Consequences of broken rules that no property checks, keyed by the id in `falls`. @type {() => Record<string, string>} */
export const unchecked = () => ({
  liveness: t("No property is violated, but the cluster may stop making progress."),
  linearizability: t("The history is not linearizable, but no check here detects that."),
});
