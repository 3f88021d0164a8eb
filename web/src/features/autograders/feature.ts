/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  integrations: { runner: { path: "/integrations/test-runner", order: 60 } },
  pages: { runner: { path: "/integrations/test-runner", shownTo: "admins" } },
  notifications: { tests_failed: { icon: "warn", role: "teacher" } },
  actions: {
    autograder: { path: "/tests", shownTo: "staff", kind: "assignment" },
  },
};
