/** Opens a built-in exercise with only some of its runs. Each is the same as in the whole exercise. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { headless } from "./headless.mjs";

const { Lab, readScenario, unwrap } = await headless();

/**
 * An exercise without the tests of earlier stages.
 * @param {object} [options]
 * @param {string} [options.only] the name of the only test to keep
 * @param {boolean} [options.oneSeed] keeps the first run of each test, unless a limit applies to the average of all runs
 * @param {boolean} [options.reversed] begins with the last tests, which have the crashes
 */
export function openPart(t, name, { only, oneSeed, reversed } = {}) {
  let file = readFileSync(new URL(`../../../src/systems/own/scenarios/${name}.toml`, import.meta.url), "utf8");
  file = file.replace(/^(id|follows|earlier_tests) = .*/gm, "");
  if (oneSeed && !file.includes("messages_per_operation"))
    file = file.replace(/^seeds = .*/gm, "").replace(/^\[exercise]$/m, "$&\nseeds = 1");
  const tables = file.split(/^(?=\[\[exercise\.tests]]|\[plan])/m);
  const isTest = (table) => table.startsWith("[[");
  const tests = tables.filter((table) => isTest(table) && (!only || table.includes(`name = "${only}"`)));
  assert.ok(tests.length > 0, `${name} has the test ${only}`);
  if (reversed) tests.reverse();
  const { plan, diagnostics } = unwrap(readScenario(name, [...tables.filter((table) => !isTest(table)), ...tests].join("")));
  assert.ok(plan, JSON.stringify(diagnostics));
  const lab = unwrap(Lab.open({ plan }));
  t.after(() => lab.free());
  return lab;
}
