/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  coursePaths: { "/scorm": "work" },
  newWork: {
    scorm_package: {
      under: "more",
      order: 80,
      icon: "screen",
      needsWholeCourse: true,
      opens: async () => (await import("./add-package.tsx")).AddPackageDialog,
    },
  },
  things: { scorm_package: { icon: "screen", beforeId: "/scorm/" } },
};
