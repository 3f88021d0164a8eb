/** When text counts as hidden, in every format. */

/** How small and how pale a text may be, and still be read. */
export interface Legibility {
  /** In points. */
  readonly fontSizeMin: number;
  /** Whether ink can't be seen on its background. Colors have six hexadecimal digits. */
  blendsIn(ink: string, background: string, opacity?: number): boolean;
}

/** What the parser of each file format gets: the rules for legibility, and a list that collects the hidden text. */
export interface Viewer extends Legibility {
  readonly hidden: string[];
}

export const white = "ffffff";
/** Gray `#c6c6c6` has this contrast on white. Yellow has 1.07. */
const contrastMin = 1.7;
/** Out of 255. `#e8e8e8` on white is the palest that anyone notices. */
const differenceMin = 23;

/**
 * For submitted work: what a grader would overlook is hidden. The smallest real print, in formulas and charts, has about 4
 * points. Contrast is that of WCAG 2, where hue doesn't help.
 */
export const legibleToGraders: Legibility = {
  fontSizeMin: 3.25,
  blendsIn(ink, background, opacity = 1) {
    const both = [drawn(ink, background, opacity), channels(background)].map(
      (color) => luminance(color) + 0.05,
    );
    return Math.max(...both) / Math.min(...both) < contrastMin;
  },
};

/** For materials: students zoom in and read yellow headings, so only what no one can see is hidden. */
export const legibleToStudents: Legibility = {
  fontSizeMin: 1.75,
  blendsIn(ink, background, opacity = 1) {
    const behind = channels(background);
    return drawn(ink, background, opacity).every(
      (value, at) => Math.abs(value - (behind[at] ?? 0)) < differenceMin,
    );
  },
};

/** For HTML that comes without some of its style sheets, which may put a dark background behind white text. */
export const legibleInAnyColor: Legibility = { ...legibleToStudents, blendsIn: () => false };

/** Red, green and blue, from 0 to 255, of a color with six hexadecimal digits. */
export const channels = (color: string) =>
  [0, 2, 4].map((at) => Number.parseInt(color.slice(at, at + 2), 16));

/** The opposite of `channels`. */
export const hexColor = (color: readonly number[]) =>
  color.map((value) => Math.min(255, Math.round(value)).toString(16).padStart(2, "0")).join("");

function drawn(ink: string, background: string, opacity: number): number[] {
  const behind = channels(background);
  return channels(ink).map((value, at) => opacity * value + (1 - opacity) * (behind[at] ?? 0));
}

function luminance(color: readonly number[]): number {
  const [red = 0, green = 0, blue = 0] = color
    .map((value) => value / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/** Honest files have stray white characters and clipped cells. They are left out, but not worth a person's time. */
export function isWorthMentioning(hiddenText: string): boolean {
  return hiddenText.replaceAll(/\P{L}/gu, "").length >= 8;
}
