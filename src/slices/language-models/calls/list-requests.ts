import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { changedBy } from "#kernel/declare/actor.ts";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { CourseName, courseNames } from "#slices/courses/api.ts";
import { seesModels } from "../policy.ts";
import { rulesOf } from "../rules/rules.ts";
import { sentFields } from "../schema.ts";
import { operation } from "../tables.ts";
import { isPrivateRequest, loadVisibility, startOfDay } from "./private-requests.ts";

/** Conversations belong to the student, so this never says who asked, or lets anyone work it out. */
export const listRequests = operation({
  name: "language-models.listRequests",
  summary: "Lists what was sent to hosted models and web searches in the last 30 days, newest first.",
  kind: "read",
  input: z.strictObject(pageFields),
  output: pageOf(
    z.object({
      id: z.string(),
      sentAt: z.int().meta({ description: "Milliseconds UTC." }),
      isPrivate: z.boolean().meta({
        description:
          "Whether it's from the tutor. Then `sentAt` is the start of the day. Course and text are null until that day is over and 3 people have asked in the course.",
      }),
      course: CourseName.nullable(),
      ...sentFields,
    }),
  ),
  policy: seesModels,
  async handle({ db, input, actor, now }) {
    const { keepsText } = await rulesOf(db);
    const { items, nextCursor } = await pageById(
      db.selectFrom("language_model_requests").selectAll(),
      input,
      "newest first",
    );
    const names = await courseNames(
      db,
      items.map((row) => row.course_id),
    );
    const isVisible = await loadVisibility(db, items, { now: exactTime(now), readerId: changedBy(actor) });
    return {
      items: items.map((request) => {
        const { person_id: _person, course_id: courseId, sent_at: sentAt, text, ...row } = request;
        const isPrivate = isPrivateRequest(request);
        return {
          ...row,
          isPrivate,
          sentAt: isPrivate ? startOfDay(sentAt) : sentAt,
          course: isVisible(request) ? (names.get(courseId) ?? null) : null,
          text: keepsText && isVisible(request) ? text : null,
        };
      }),
      nextCursor,
    };
  },
});
