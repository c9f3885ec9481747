/** Gives the page a program file, and reads its run. */
import { settled } from "./reading.mjs";

export const runButton = (page) => page.locator("netsplit-program").getByRole("button", { name: "Run", exact: true });
export const choose = (page, name, buffer) =>
  page.locator("netsplit-program input").setInputFiles({ name, buffer, mimeType: "application/wasm" });

export const stateOf = (page) =>
  page.evaluate(() => {
    const { lab, run, wasm } = document.querySelector("netsplit-lab").app;
    const violated = lab.verdicts().filter(({ status }) => status === "violated");
    return {
      waits: run.awaitsRun,
      files: wasm.files.size,
      servers: lab.program().servers,
      at_us: lab.cursor().at_us,
      actions: lab.plan().interventions.length,
      fingerprint: lab.fingerprint(),
      violated: violated.map(({ property }) => property),
    };
  });

export async function pressRun(page) {
  await runButton(page).click();
  await page.locator("netsplit-program").waitFor({ state: "detached" });
  await settled(page);
}

export const drop = (page, name, bytes) =>
  page.evaluate(
    ([name, base64]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))], name));
      dispatchEvent(new DragEvent("drop", { dataTransfer }));
    },
    [name, bytes.toString("base64")],
  );
