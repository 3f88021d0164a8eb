import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField, isAmong } from "#slices/courses/api.ts";
import { seesEverybodysProgress } from "../policy.ts";
import { operation } from "../tables.ts";
import { describeInterventions, visibleInterventions } from "./interventions.ts";
import { Intervention } from "./schema.ts";

/** Lists the interventions of a course, newest first. `getInterventionOutcome` says what changed. */
export const listInterventions = operation({
  name: "progress.listInterventions",
  summary: "Lists what the people who teach a course did to help, newest first.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(Intervention),
  policy: seesEverybodysProgress,
  async handle({ input, found, db, slices }) {
    const select = db
      .selectFrom("interventions")
      .selectAll()
      .where("course_id", "=", input.courseId)
      .where(isAmong("id", await visibleInterventions(db, found)));
    const page = await pageById(select, input, "newest first");
    return { ...page, items: await describeInterventions({ db, slices }, page.items) };
  },
});
