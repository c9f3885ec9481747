// Times the eight tests of examples/node with the npm package, from the start of Node to its exit.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { figure } from "./measure.mjs";

const cwd = fileURLToPath(new URL("../../examples/node/", import.meta.url));
execFileSync("../../scripts/npm/package.mjs", { cwd });
execFileSync("npm", ["install", "--silent", "--offline", "--no-audit", "--no-fund"], { cwd });

const times = [];
for (let run = 0; run < 5; run++) {
  const start = performance.now();
  execFileSync("node", ["--test", "main-systems.test.mjs"], { cwd });
  times.push(performance.now() - start);
}
figure("page: eight headless tests", times.sort((a, b) => a - b)[2], "ms");
