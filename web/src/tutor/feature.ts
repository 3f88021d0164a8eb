/** What this feature adds to shared pages. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  tabs: { tutor: { path: "/tutor", order: 35, shownTo: "participants" } },
  things: { course_answer: { icon: "tutor", searchOrder: 60 } },
  copyChoices: { tutor: { order: 35, isDefault: true } },
};
