/** Copies a course's links with their line items, but no scores and no connections to platforms. */

import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { linkSubject } from "./links/links.ts";
import { lineItemSubject } from "./services/line-items.ts";
import type { LtiTables } from "./tables.ts";

const part = activityPartFor<LtiTables>();

export const ltiLife = courseLifeFor<LtiTables>()({
  parts: [
    part({
      about: linkSubject,
      choice: "tools",
      table: "lti_links",
      change: (_step, _copy, { id }) => ({ source_id: id }),
    }),
    part({
      about: lineItemSubject,
      choice: "tools",
      table: "lti_line_items",
      isItem: false,
      // A line item without a link is the tool's own business, and it adds one again if it needs to.
      isCopied: ({ parent_id }) => parent_id !== null,
    }),
  ],
});
