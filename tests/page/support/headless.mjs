/** The npm package's module for the site under test. */
import { importPackage } from "../../../scripts/npm/module.mjs";
import { DIST } from "./harness.mjs";

let imported;

/** The package's exports, with the lab started and the engine loaded. */
export const headless = () => (imported ??= importPackage(DIST));

/** The broadcast exercise's plan with other code. */
async function planWith(code) {
  const { value: lab } = (await headless()).Lab.open({ scenario: "own/broadcast" });
  const plan = lab.plan();
  lab.free();
  return { ...plan, design: JSON.stringify({ ...JSON.parse(plan.design), code }) };
}

/** The fingerprint and the errors of a run of this code. */
export async function inPackage(code, until_us) {
  const { value: run } = (await headless()).Lab.open({ plan: await planWith(code) });
  await run.seekTime(until_us);
  const result = { fingerprint: run.fingerprint(), errors: run.programErrors() };
  run.free();
  return result;
}

/** The same from a page of Playwright or Puppeteer. */
export const inPage = async (page, code, until_us) =>
  page.evaluate(
    async ([plan, code, until_us]) => {
      const { wasm } = document.querySelector("netsplit-lab").app;
      await wasm.allowCode(code);
      const { value: run } = wasm.instance.open({ plan });
      await run.seekTime(until_us);
      const result = { fingerprint: run.fingerprint(), errors: run.programErrors() };
      run.free();
      return result;
    },
    [await planWith(code), code, until_us],
  );
