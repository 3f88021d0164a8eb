import { z } from "zod";
import { courseContents } from "#contributions/contents.ts";
import { pathField, subjectKindField } from "#contributions/subject.ts";
import { gather } from "#kernel/contributions/point.ts";
import { belongsToCourse, courseIdField, teaches } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { hiddenActivities } from "./hidden-activities.ts";

const Activity = z
  .object({
    kind: subjectKindField,
    id: z.string().meta({ description: "Use it as `assignmentId` to place the activity." }),
    title: z.string(),
    isDraft: z.boolean(),
    isInHiddenModule: z
      .boolean()
      .meta({ description: "Then students can't see it, even if it's published." }),
    path: pathField,
  })
  .meta({ id: "Activity" });

/** Lists what other slices offer for a course's contents, placed or not. Each limits how many a course can have. */
export const listActivities = operation({
  name: "materials.listActivities",
  summary: "Lists the assignments and other activities that can be placed among the materials of a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({ items: z.array(Activity) }),
  policy: belongsToCourse,
  async handle({ input: { courseId }, found, actor, db, now, slices }) {
    const hidden = await hiddenActivities(db, [courseId]);
    const items = await gather(courseContents.of(slices), async ({ about, inCourse }) => {
      const all = await inCourse(db, courseId);
      if (all.length === 0) return [];
      const ids = all.map(({ id }) => id);
      const seen = await about.seenBy({ database: db, actor, now }, ids);
      return all.flatMap(({ id, isDraft }) => {
        const title = seen.get(id)?.title;
        return title === undefined || ((isDraft || hidden.has(id)) && !teaches(found.access))
          ? []
          : [
              {
                kind: about.kind,
                id,
                title,
                isDraft,
                isInHiddenModule: hidden.has(id),
                path: about.path({ courseId, id }),
              },
            ];
      });
    });
    return { items };
  },
});
