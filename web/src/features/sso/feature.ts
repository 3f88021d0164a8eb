/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  pages: { singleSignOn: { path: "/integrations/sign-in", shownTo: "admins" } },
  integrations: { signIn: { path: "/integrations/sign-in", order: 10 } },
};
