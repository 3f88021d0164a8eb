/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  integrations: { webhooks: { path: "/integrations/webhooks", order: 40 } },
  pages: { webhooks: { path: "/integrations/webhooks", shownTo: "admins" } },
};
