/** The npm package's module for the site under test. */
import { importPackage } from "../../scripts/package-module.mjs";
import { DIST } from "./harness.mjs";

let imported;

/** The package's exports, with the lab started and the engine loaded. */
export const headless = () => (imported ??= importPackage(DIST));
