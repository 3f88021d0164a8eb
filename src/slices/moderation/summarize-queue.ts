import { z } from "zod";
import { courseIdField, courseStaff, isCourseStaff } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { loadCaseAccess } from "./policy.ts";
import { Overview } from "./schema.ts";
import { supportContactOf } from "./support-contact.ts";
import { operation } from "./tables.ts";

/** Counts the open cases that you can see, and names the support contact. */
export const summarizeQueue = operation({
  name: "moderation.summarizeQueue",
  summary: "Counts the open cases of a course, and says who its support contact is.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: Overview,
  whileLocked: "open",
  policy: isCourseStaff,
  async handle({ input: { courseId }, found, actor, db, slices }) {
    const { filter, isSupportContact } = await loadCaseAccess({ database: db, actor, slices }, found);
    const open = await db
      .selectFrom("moderation_cases")
      .select((each) => ["concern", each.fn.countAll<number>().as("count")])
      .where("course_id", "=", courseId)
      .where("state", "=", "open")
      .where(filter)
      .groupBy("concern")
      .orderBy("concern")
      .execute();
    const staffIds = await courseStaff(db, courseId);
    const nameOf = await namesOf(db, staffIds);
    const staff = staffIds.map((personId) => ({ personId, name: nameOf(personId) }));
    const contactId = await supportContactOf(db, courseId);
    return {
      supportContact: staff.find(({ personId }) => personId === contactId) ?? null,
      isSupportContact,
      staff: staff.sort((one, other) => one.name.localeCompare(other.name)),
      open: open.map(({ concern, count }) => ({ concern, count: Number(count) })),
    };
  },
});
