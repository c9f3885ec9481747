/**
 * Loads the JavaScript engine, and starts the lab if `init` has not. Runs that are opened afterward execute their plan's code,
 * including the code in links. Without the engine, such a run waits and all its verdicts are unknown.
 */
export function loadEngine(): Promise<void>;
