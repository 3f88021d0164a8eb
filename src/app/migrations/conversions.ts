/** The code that migrations leave work to. These folders are the only code that knows how an earlier release calculated. */
import type { Conversions } from "#kernel/schema/conversions.ts";

export const conversions: Conversions = {
  // They run in the order of their names, and each of these needs the one before it.
  "due-work-of-0.5": () => import("./due-work-of-0.5/convert.ts"),
  "grades-of-0.4": () => import("./grades-of-0.4/convert.ts"),
  "late-work-of-0.5": () => import("./late-work-of-0.5/convert.ts"),
};
