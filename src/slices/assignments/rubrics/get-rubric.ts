import { z } from "zod";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { teaches } from "#slices/courses/api.ts";
import { rubricsInForce } from "#slices/grading/api.ts";
import { asAssignedTo, visibilityOfRow } from "../assignment/seen-assignments.ts";
import { Rubric } from "../grading/grading-schema.ts";
import { seesAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { applyRubricJob } from "./rubric-job.ts";
import { rubricOf } from "./rubrics.ts";

/** Returns the rubric to everyone who may read the whole assignment, and a proposed one to instructors. */
export const getRubric = operation({
  name: "assignments.getRubric",
  summary: "Returns the rubric of an assignment.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z
    .object({
      rubric: Rubric.nullable().meta({
        description: "Null if the assignment has no rubric or, for students, isn't open yet.",
      }),
      proposal: Rubric.nullable().meta({
        description: "A change that was proposed or is being applied. Only for instructors.",
      }),
      version: z.int().meta({ description: "The current version. Send it when you change the rubric." }),
      job: jobField,
    })
    .meta({ id: "RubricAnswer" }),
  policy: seesAssignment,
  async handle({ input, found, actor, db, now }) {
    const { access } = found;
    const assignment = (await asAssignedTo({ database: db, actor }, found))(found.row);
    if (visibilityOfRow(access, assignment, now) !== "everything")
      return { rubric: null, proposal: null, version: 0, job: null };
    const { current, next } = await rubricsInForce(db, input.assignmentId);
    const isStaff = teaches(access);
    const hasCriteria = current !== null && current.criteria.length > 0;
    return {
      rubric: hasCriteria ? await rubricOf(db, current) : null,
      proposal: isStaff && next !== null ? await rubricOf(db, next) : null,
      version: (isStaff ? next?.version : undefined) ?? current?.version ?? 0,
      job:
        isStaff && next?.state === "applying"
          ? await jobAbout(db, [applyRubricJob], input.assignmentId)
          : null,
    };
  },
});
