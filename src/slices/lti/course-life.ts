/** Copies a course's links with their line items, but no scores and no connections to platforms. */

import { present } from "#base/assert.ts";
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { linkRows, linkSubject, requireRoomInCourse } from "./links/links.ts";
import { lineItemSubject } from "./services/line-items.ts";
import type { LtiTables } from "./tables.ts";
import { ltiTables } from "./tables.ts";

const part = activityPartFor<LtiTables>();

export const ltiLife = courseLifeFor<LtiTables>()({
  parts: [
    part({
      about: linkSubject,
      choice: "tools",
      table: "lti_links",
      portable: { isPortableContent: true },
      change: (_step, _copy, { id }) => ({ source_id: id }),
    }),
    part({
      about: lineItemSubject,
      choice: "tools",
      table: "lti_line_items",
      isItem: false,
      // A line item without a link is the tool's own business, and it adds one again if it needs to.
      isCopied: ({ parent_id }) => parent_id !== null,
      portable: {
        parent: linkSubject.kind,
        max: 100,
        columns: rowSchema(ltiTables.lti_line_items, { tool_id: reset("") }),
        async adapt({ tx, courseId }, row) {
          await requireRoomInCourse(tx, "lti_line_items", courseId);
          const [link] = await linkRows.byIds(tx, [present(row.parent_id, "it belongs to a link")]);
          return { ...row, tool_id: present(link, "its link was just added").tool_id };
        },
      },
    }),
  ],
});
