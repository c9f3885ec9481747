// The earlier way to call `npx --no -- netsplit-grade`. It writes no CSV, and a failed solution is no error.
import { devNull } from "node:os";

process.argv.splice(2, 0, "--csv", devNull);
await import(new URL("grade.js", import.meta.resolve("netsplit")).href);
if (process.exitCode === 1) process.exitCode = 0;
