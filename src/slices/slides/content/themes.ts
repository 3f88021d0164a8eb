/** The colors of a deck. The layout only names their roles, so a theme never changes what fits. */
import { z } from "zod";

export const ThemeName = z.enum(["ocean", "paper", "forest", "plum", "night"]).meta({ id: "DeckTheme" });
export type ThemeName = z.output<typeof ThemeName>;

/** The first is the theme's main color. Charts use them in this order. */
export const accents = ["accent1", "accent2", "accent3", "accent4", "accent5", "accent6"] as const;

/** Code looks the same in every theme. Each color has a contrast of at least 6:1 on the panel. */
export const codeColors = {
  codePanel: "#1E2736",
  codeInk: "#EEF2F8",
  codeKeyword: "#FF9EC4",
  codeName: "#8CCBF5",
  codeString: "#9BE0A8",
  codeNumber: "#FFC777",
  codeComment: "#A3B0C4",
};

export type Color = "paper" | "panel" | "ink" | "muted" | (typeof accents)[number] | keyof typeof codeColors;
export type Theme = Readonly<Record<Color, string>>;

const light = {
  ...codeColors,
  accent3: "#3E9B8F",
  accent4: "#B5476B",
  accent5: "#7C86C9",
  accent6: "#7A7F45",
};

export const themes: Readonly<Record<ThemeName, Theme>> = {
  ocean: {
    ...light,
    paper: "#FFFFFF",
    panel: "#EDF2F8",
    ink: "#1B2533",
    muted: "#566478",
    accent1: "#17457A",
    accent2: "#E8A33D",
  },
  paper: {
    ...light,
    paper: "#FBF7EF",
    panel: "#F1E9DA",
    ink: "#2D2620",
    muted: "#6B5F53",
    accent1: "#8F3A22",
    accent2: "#D9A441",
  },
  forest: {
    ...light,
    paper: "#FAFCF9",
    panel: "#E8F0E7",
    ink: "#1C2A22",
    muted: "#52655A",
    accent1: "#1E5340",
    accent2: "#D3A93A",
  },
  plum: {
    ...light,
    paper: "#FFFFFF",
    panel: "#F4EEF6",
    ink: "#281F2E",
    muted: "#685B72",
    accent1: "#562A6E",
    accent2: "#F08A6C",
  },
  night: {
    ...codeColors,
    paper: "#131A26",
    panel: "#222D3F",
    ink: "#EEF2F8",
    muted: "#A9B6C9",
    accent1: "#8CCBF5",
    accent2: "#E0803A",
    accent3: "#6FD0A8",
    accent4: "#F08FB0",
    accent5: "#A99BF0",
    accent6: "#D8D27A",
  },
};
