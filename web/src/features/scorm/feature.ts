/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  coursePaths: { "/scorm": "content" },
  things: { scorm_package: { icon: "play", beforeId: "/scorm/" } },
};
