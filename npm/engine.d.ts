/**
 * Loads the JavaScript engine, and starts the lab if `init` has not. Runs that are opened afterward execute their plan's code,
 * including the code in links. Without the engine, such a run waits and all its verdicts are unknown.
 */
export function loadEngine(): Promise<void>;

/**
 * Loads a compiled program, and starts the lab if `init` has not. Runs that are opened afterward execute it if their plan or link has
 * this name. Resolves to the plan of its playground, for `Lab.open({ plan })`. Rejects with the reason if the file cannot run.
 *
 * `choice` is for a Go node that does not describe itself. What it leaves out is taken from the names that occur in the file.
 */
export function loadProgram(
  name: string,
  bytes: ArrayBuffer | ArrayBufferView,
  choice?: { workload?: string; services?: readonly string[]; servers?: number },
): Promise<Plan>;
