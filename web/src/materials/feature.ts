/** What this feature adds to shared pages. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  tabs: { contents: { path: "", order: 10, shownTo: "everyone" } },
  things: { material: { icon: "file", searchOrder: 20, beforeId: "/materials/" } },
  copyChoices: { materials: { order: 20, isDefault: true } },
  notifications: { material_published: { icon: "book", role: "student" } },
};
