import { z } from "zod";
import { gather } from "#kernel/contributions/point.ts";
import {
  attemptedWork,
  belongsToCourse,
  courseIdField,
  pathField,
  subjectKindField,
} from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { WorkMode } from "./schema.ts";
import { courseRulesRow, hasTeachingTables, modesIn, schoolRow } from "./stored-rules.ts";

/** Students can read this too, so that closed-book work doesn't surprise them. */
export const listWorkModes = operation({
  name: "tutor.listWorkModes",
  summary: "Lists how the tutor helps with each assignment of a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    enabled: z.boolean().meta({ description: "False if the tutor is off. Closed book still pauses search." }),
    items: z.array(
      z.object({
        workId: z.string(),
        kind: subjectKindField,
        title: z.string(),
        path: pathField,
        mode: WorkMode,
      }),
    ),
  }),
  policy: belongsToCourse,
  async handle({ input: { courseId }, actor, db, now, slices }) {
    if (!(await hasTeachingTables(db))) return { enabled: false, items: [] };
    const rules = [await schoolRow(db), await courseRulesRow(db, courseId)];
    const modeOf = await modesIn(db, courseId);
    const items = await gather(await attemptedWork.ready(db, slices), async ({ about, inCourse }) => {
      const all = await inCourse(db, courseId);
      if (all.length === 0) return [];
      const ids = all.map(({ id }) => id);
      const seen = await about.seenBy({ database: db, actor, now }, ids);
      return all
        .filter(({ id }) => seen.has(id))
        .map((work) => ({
          workId: work.id,
          kind: about.kind,
          title: work.title,
          path: about.path({ courseId, id: work.id }),
          mode: modeOf(work),
        }));
    });
    return { enabled: rules.every(({ enabled }) => enabled === 1), items };
  },
});
