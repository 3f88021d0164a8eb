/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: { tools: { path: "/tools", place: "work", order: 40, shownTo: "participants", needs: ["tools"] } },
  integrations: { lti: { path: "/integrations/lti", order: 20 } },
  pages: { lti: { path: "/integrations/lti", shownTo: "admins" } },
  things: { tool_link: { icon: "link" } },
  copyChoices: { tools: { order: 38, isDefault: true } },
};
