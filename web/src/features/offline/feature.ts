/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = { pages: { offline: { path: "/offline", shownTo: "everyone" } } };
