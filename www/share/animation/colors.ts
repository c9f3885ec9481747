/** The colors of `src/kit/drawing/palette.rs`, and the mixtures of them that pictures have. */

export type Theme = "light" | "dark";
export type Rgb = [number, number, number];

export const COLORS = {
  light: {
    paper: "#FCFCFA",
    raised: "#F3F3F0",
    ink: "#1B1F24",
    muted: "#545C66",
    line: "#7C848D",
    epochs: ["#2046B4", "#9A6A12", "#2A7F7C", "#5E1865"],
    onEpoch: "#FFFFFF",
    violated: "#A3152C",
  },
  dark: {
    paper: "#14171B",
    raised: "#1D2126",
    ink: "#E8EAED",
    muted: "#A3ADB8",
    line: "#6B7580",
    epochs: ["#9BB8EB", "#FBCA39", "#5FE6C4", "#A57CE6"],
    onEpoch: "#14171B",
    violated: "#F36356",
  },
};

/** A color's shares on paper. They are close together among the pale tints, which fill large areas. */
const ON_PAPER = [0.03, 0.05, 0.07, 0.1, 0.13, 0.16, 0.2, 0.25, 0.3, 0.37, 0.45, 0.55, 0.65, 0.77, 0.88, 1];
/** The shares of ink on a hue, and of the hues where two tints overlap. */
const ON_HUE = [0.25, 0.5, 0.75];
const OVERLAPS = [0.12, 0.25, 0.5, 1];

/** One palette for a whole animation, so that no color flickers. It has fewer than 256 colors. */
export function paletteOf(theme: Theme): Rgb[] {
  const { paper, raised, ink, muted, line, epochs, onEpoch, violated } = COLORS[theme];
  const hues = [...epochs, violated].map(rgbOf);
  const palette = [paper, raised, onEpoch].map(rgbOf);
  for (const color of [...hues, ...[ink, muted, line].map(rgbOf)])
    for (const share of ON_PAPER) palette.push(mixed(rgbOf(paper), color, share));
  for (const [index, hue] of hues.entries()) {
    for (const share of ON_HUE) palette.push(mixed(hue, rgbOf(ink), share));
    for (const other of hues.slice(index + 1))
      for (const share of OVERLAPS) palette.push(mixed(rgbOf(paper), mixed(hue, other, 0.5), share));
  }
  return palette;
}

const rgbOf = (hex: string) => [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16)) as Rgb;

const mixed = (ground: Rgb, color: Rgb, share: number) =>
  ground.map((value, channel) => Math.round(value + share * ((color[channel] ?? 0) - value))) as Rgb;
