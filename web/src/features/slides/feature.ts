/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    slides: {
      path: "/slides",
      place: "content",
      order: 20,
      shownTo: "staff",
      needs: ["slides"],
      isExtra: true,
    },
  },
  things: { deck: { icon: "slides" } },
  notifications: {
    deck_written: { icon: "slides", role: "teacher" },
    deck_failed: { icon: "warn", role: "teacher" },
  },
  copyChoices: { slides: { order: 34, isDefault: true } },
};
