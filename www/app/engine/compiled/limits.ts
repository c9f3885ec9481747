/** The limits of a program file. They count work and bytes, never real time. `src/browser/fuel/` has those of the memory and the code. */

export const LIMITS = {
  /** The size of a file with its debug information. */
  fileBytes: 200e6,
  /** The fuel of a step, of which an instruction takes about one unit. */
  stepFuel: 2_000_000_000,
  /** The same for Go, whose code needs more instructions for the same work. */
  goStepFuel: 4_000_000_000,
  /** The further fuel for each byte of the step's input. A restart reads all records, and a debug build does so slowly. */
  byteFuel: 4_000,
  /** The counted size of the calls' frames. Chromium has the smallest stack, 984 KiB, and the lab's own calls need the rest. */
  stackBytes: 864 << 10,
  answerBytes: 32 << 20,
};
