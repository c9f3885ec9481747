// What a test in wasm needs from Node. `wasm.rs` includes this file as text, and declares the members of the result.

/** Returns nothing in a browser, and in a Node before 20.16. */
export function connect() {
  const process = globalThis.process;
  if (!process?.getBuiltinModule) return undefined;
  const fs = process.getBuiltinModule("node:fs");
  /** The number of the current step, the timeout in milliseconds or else 0, and whether the watchdog has struck. */
  const shared = new Int32Array(new SharedArrayBuffer(12));
  let watchdog;
  return {
    shared,
    /** @param {string} text */
    print: (text) => void process.stderr.write(text),
    /** @param {string} folder */
    makeFolder(folder) {
      fs.mkdirSync(folder, { recursive: true });
      return fs.realpathSync(folder);
    },
    writeFile: fs.writeFileSync,
    /**
     * Does the work, and returns false if one step took too long. Only a signal can interrupt wasm, and Windows has none.
     * @param {() => void} work
     * @param {number} timeoutMs
     */
    watch(work, timeoutMs) {
      if (process.platform !== "win32" && !watchdog) {
        const { Worker } = process.getBuiltinModule("node:worker_threads");
        watchdog = new Worker(`(${watchSteps})()`, { eval: true, workerData: shared });
        watchdog.unref();
      }
      const outerMs = Atomics.exchange(shared, 1, timeoutMs);
      try {
        process.getBuiltinModule("node:vm").runInNewContext("work()", { work }, { breakOnSigint: true, displayErrors: false });
        return true;
      } catch (thrown) {
        if (thrown?.code !== "ERR_SCRIPT_EXECUTION_INTERRUPTED") throw thrown;
        // The user has pressed Ctrl+C.
        if (!Atomics.exchange(shared, 2, 0)) process.exit(130);
        return false;
      } finally {
        Atomics.store(shared, 1, outerMs);
      }
    },
  };
}

/** The watchdog's thread. Like `watchdog.rs`, it counts only the time in which it runs itself. */
function watchSteps() {
  const shared = process.getBuiltinModule("node:worker_threads").workerData;
  const sleeper = new Int32Array(new SharedArrayBuffer(4));
  for (;;) {
    const step = Atomics.load(shared, 0);
    Atomics.wait(sleeper, 0, 0, 100);
    let waitedMs = 0;
    let before = performance.now();
    while (step & 1 && Atomics.load(shared, 0) === step && Atomics.load(shared, 1) > 0) {
      const now = performance.now();
      waitedMs += Math.min(now - before, 0.5);
      before = now;
      if (waitedMs < Atomics.load(shared, 1)) continue;
      Atomics.store(shared, 1, 0);
      Atomics.store(shared, 2, 1);
      process.kill(process.pid, "SIGINT");
    }
  }
}
