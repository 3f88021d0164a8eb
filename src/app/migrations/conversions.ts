/** The code that migrations leave work to. These folders are the only code that knows how an earlier release calculated. */
import type { Conversions } from "#kernel/schema/conversions.ts";

export const conversions: Conversions = {
  "grades-of-0.4": () => import("./grades-of-0.4/convert.ts"),
};
