/** Turns a school's color into accent colors with enough contrast (WCAG 2.2, 1.4.3), in light and dark mode. */

type Rgb = readonly number[];

const [black, white] = [
  [0, 0, 0],
  [255, 255, 255],
];

export function parseColor(hex: string): Rgb {
  return [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16));
}

/** Relative luminance, from 0 to 1. */
export function luminance(color: Rgb): number {
  const [red = 0, green = 0, blue = 0] = color
    .map((value) => value / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/** Mixes in black or white until the luminance is within the range, which keeps the hue. */
function within(color: Rgb, min: number, max: number): string {
  const isTooDark = luminance(color) < min;
  const target = isTooDark ? white : black;
  let mixed = color;
  for (let share = 0.005; isTooDark ? luminance(mixed) < min : luminance(mixed) > max; share += 0.005)
    mixed = color.map((value, at) => Math.round(value + ((target[at] ?? 0) - value) * share));
  return `#${mixed.map((value) => value.toString(16).padStart(2, "0")).join("")}`;
}

/** The light and the dark value of each token. Contrast only depends on luminance, so these ranges ensure it. */
export function accentColors(hex: string) {
  const color = parseColor(hex);
  return {
    "--accent": [within(color, 0, 0.11), within(color, 0.42, 1)],
    "--accent-strong": [within(color, 0, 0.05), within(color, 0.6, 1)],
    "--accent-soft": [within(color, 0.83, 0.88), within(color, 0.02, 0.03)],
    "--accent-deep": [within(color, 0, 0.04), within(color, 0, 0.04)],
  } as const;
}
